galaxy_info:
  role_name: slotkeeper
  namespace: slotkeeper
  author: Slotkeeper
  description: Runs slotkeeper setup, install and doctor.
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
    - name: Ubuntu
dependencies: []

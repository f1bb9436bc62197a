# Installs all hosts of a Slotkeeper inventory; see docs/setup.md.
- name: Install Slotkeeper
  hosts: all
  become: true
  gather_facts: false
  any_errors_fatal: true
  roles:
    - slotkeeper

# Check mode needs the bundles too, and this task changes no host.
- name: Create the secrets and the bundles
  ansible.builtin.command:
    argv: [slotkeeper, setup, "{{ slotkeeper_inventory }}", --dir, "{{ slotkeeper_dir }}"]
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  changed_when: false

- name: Install the bundle
  check_mode: false
  block:
    # A file keeps the secrets out of the module's arguments, which Ansible logs.
    - name: Create a private directory for the bundle
      ansible.builtin.tempfile:
        state: directory
        prefix: slotkeeper.
      register: slotkeeper_temporary
      changed_when: false

    - name: Copy the bundle
      ansible.builtin.copy:
        src: "{{ slotkeeper_dir }}/bundles/{{ slotkeeper_host }}.bundle"
        dest: "{{ slotkeeper_temporary.path }}/host.bundle"
        mode: "0600"
      diff: false
      changed_when: false

    # One host at a time, so that a change of settings never restarts two coordinators at once.
    - name: Run slotkeeper install
      ansible.builtin.command:
        argv: >-
          {{ ['slotkeeper', 'install', slotkeeper_temporary.path ~ '/host.bundle']
             + (['--dry-run'] if ansible_check_mode else [])
             + (['--restart-with-data'] if slotkeeper_restart_with_data | bool else []) }}
      throttle: 1
      register: slotkeeper_install
      changed_when: "'Changes on ' in slotkeeper_install.stdout"

    - name: Show the changes
      ansible.builtin.debug:
        var: slotkeeper_install.stdout_lines
  always:
    - name: Delete the copy of the bundle
      ansible.builtin.file:
        path: "{{ slotkeeper_temporary.path }}"
        state: absent
      when: slotkeeper_temporary.path is defined
      changed_when: false

- name: Run slotkeeper doctor
  ansible.builtin.command:
    argv: [slotkeeper, doctor, --wait, "{{ slotkeeper_wait }}"]
  when: slotkeeper_wait | length > 0
  changed_when: false

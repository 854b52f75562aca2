# Builds a cluster with a floating address from empty machines. It works with pengined and with Pacemaker.
# For pengined, install its packages and those in target/debian/compat first.
#
#   ansible-playbook --inventory alice,bob cluster.yml \
#     --extra-vars 'password_hash=$6$... password=... address=192.0.2.8 fence_agent=fence_ipmilan' \
#     --extra-vars '{"fence_options": ["ip=..."]}'
- name: Build a cluster
  hosts: all
  gather_facts: true
  tasks:
    - name: Install the packages
      ansible.builtin.package:
        name: [corosync, pacemaker, pacemaker-cli-utils, pcs, resource-agents]
        install_recommends: false

    - name: Give pcsd its password
      ansible.builtin.user:
        name: hacluster
        password: "{{ password_hash }}"

    - name: Run pcsd
      ansible.builtin.service:
        name: pcsd
        state: started
        enabled: true

    # Debian's packages come with a sample cluster.
    - name: Look for the cluster
      ansible.builtin.command: grep --quiet --word-regexp "cluster_name.*shop" /etc/corosync/corosync.conf
      register: cluster
      changed_when: false
      failed_when: false

    - name: Make the cluster
      when: cluster.rc != 0
      block:
        - name: Remove the sample
          ansible.builtin.command: pcs cluster destroy --force

        - name: Log in to all nodes
          ansible.builtin.command: pcs host auth {{ ansible_play_hosts | join(' ') }} -u hacluster -p {{ password | quote }}
          no_log: true
          run_once: true

        - name: Write corosync's files
          ansible.builtin.command: pcs cluster setup shop {{ ansible_play_hosts | join(' ') }}
          run_once: true

    - name: Run the cluster, also after a reboot
      ansible.builtin.service:
        name: "{{ item }}"
        state: started
        enabled: true
      loop: [corosync, pacemaker]

    - name: Wait for quorum and a coordinator
      ansible.builtin.command: crm_mon --one-shot
      register: status
      until: "'partition with quorum' in status.stdout"
      retries: 60
      delay: 2
      changed_when: false

    - name: Add the fence device
      community.general.pacemaker_stonith:
        name: power
        state: present
        stonith_type: "{{ fence_agent }}"
        stonith_options: "{{ fence_options }}"
      run_once: true

    - name: Add the address
      community.general.pacemaker_resource:
        name: web
        state: present
        resource_type: { resource_standard: ocf, resource_provider: heartbeat, resource_name: IPaddr2 }
        resource_option: ["ip={{ address }}", cidr_netmask=24]
      run_once: true

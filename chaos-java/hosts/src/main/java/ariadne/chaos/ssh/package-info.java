/**
 * The lab {@code ssh}: nodes on several machines, which Ansible installed or the lab copies there.
 * An inventory names the machines, systemd runs the nodes, and each kernel causes the faults.
 */
package ariadne.chaos.ssh;

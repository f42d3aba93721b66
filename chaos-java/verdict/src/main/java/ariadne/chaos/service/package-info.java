/**
 * The model of service: which node answered what and when, which outages there were, and what a
 * node owes. Everything here is a function of recorded requests, faults and processes.
 */
package ariadne.chaos.service;

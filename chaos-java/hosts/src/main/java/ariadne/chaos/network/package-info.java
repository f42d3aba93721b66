/** The networks between local nodes: namespaces with packet filters, or proxies. */
package ariadne.chaos.network;

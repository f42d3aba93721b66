/** Receipts as C2SP signed notes, and the keys that sign and verify them. No I/O. */
package ariadne.receipt;

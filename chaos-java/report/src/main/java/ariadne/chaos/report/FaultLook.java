package ariadne.chaos.report;

/**
 * How the charts and the table show a kind of fault.
 *
 * @param letter stands before the number of a fault: {@code P1}
 * @param colour a class of the style sheet {@code colours.css}
 */
public record FaultLook(String letter, String colour) {}

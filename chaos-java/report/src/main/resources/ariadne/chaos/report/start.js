// Draws the legend and the charts, and connects the buttons of the text.
(() => {
  const legend = d3.select("#legend");
  Format.outcomes.forEach((outcome, i) => {
    const entry = legend.append("span");
    entry.append("i").attr("class", "shape " + Format.classes[i]).attr("aria-hidden", "true");
    entry.append("span").text(outcome);
  });
  const kinds = d3.group(Data.faults, f => f.kind);
  for (const [kind, faults] of kinds) {
    const entry = legend.append("span");
    entry.append("i").attr("class", "letter " + faults[0].colour).attr("aria-hidden", "true")
      .style("font-style", "normal").text(faults[0].label.replace(/\d+$/, ""));
    entry.append("span").text(kind);
  }
  if (Data.faults.some(f => f.ineffective)) {
    const entry = legend.append("span");
    entry.append("i").attr("class", "letter ineffective").attr("aria-hidden", "true")
      .text("\u2003");
    entry.append("span").text("fault without an observed effect");
  }

  Counterexample.draw();
  Messages.draw();
  Charts.redraw();
  let width = innerWidth;
  addEventListener("resize", () => {
    if (innerWidth === width) return;
    width = innerWidth;
    Counterexample.draw();
    Messages.draw();
    Charts.redrawSoon();
  });

  d3.selectAll("button.badge").on("click", event => {
    const start = event.currentTarget.dataset.start / 1e6;
    const end = event.currentTarget.dataset.end / 1e6;
    const margin = Math.max((end - start) * 0.4, 0.2);
    Charts.zoom(start - margin, end + margin);
    document.getElementById("the-test").scrollIntoView();
  });
  d3.selectAll("button.copy").on("click", async event => {
    const button = event.currentTarget;
    const code = button.previousElementSibling;
    try {
      await navigator.clipboard.writeText(code.textContent);
      button.textContent = "copied";
    } catch {
      getSelection().selectAllChildren(code);
      button.textContent = "selected";
    }
  });
  document.body.dataset.ready = "true";
})();

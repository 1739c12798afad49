// Search ranking: a manual page whose title contains the query comes first, and design decisions come after the manual.
var Scorer = {
  score: ([page, title, anchor, _description, score]) => {
    const query = (new URLSearchParams(window.location.search).get("q") || "").toLowerCase().trim();
    if (page.startsWith("decisions/")) return score / 4;
    const byTitle = !anchor && !page.startsWith("reference/") && title.toLowerCase().includes(query);
    return byTitle ? score + 20 : score;
  },
  // Sphinx's default weights, which a scorer has to repeat.
  objNameMatch: 11,
  objPartialMatch: 6,
  objPrio: { 0: 15, 1: 5, 2: -5 },
  objPrioDefault: 0,
  title: 15,
  partialTitle: 7,
  term: 5,
  partialTerm: 2,
};

"use strict";
// Insert external strings only as text: use `textContent`, never `innerHTML`.
const data = JSON.parse(document.getElementById("data").textContent);
const times = Array.from({length: data.count}, (_, number) => data.start + number * data.step);
const dark = matchMedia("(prefers-color-scheme: dark)");
const charts = [];

function add(parent, tag, text = "", properties = {}) {
  const element = Object.assign(document.createElement(tag), properties);
  element.textContent = text;
  return parent.appendChild(element);
}

// Human-readable number formats.
const digits = value => String(Number(value.toPrecision(3)));
function scaled(value, factor, names, last = "") {
  let step = 0;
  while (Math.abs(value) >= factor && step < names.length - 1) { value /= factor; step++; }
  return digits(value) + names[step] + last;
}
function seconds(value) {
  const size = Math.abs(value);
  for (const [length, name] of [[86400, " d"], [3600, " h"], [60, " min"], [1, " s"], [1e-3, " ms"]])
    if (size >= length) return digits(value / length) + name;
  return size ? digits(value * 1e6) + " µs" : "0";
}
const binary = [" B", " KiB", " MiB", " GiB", " TiB", " PiB"];
const units = {
  count: value => scaled(value, 1000, ["", " k", " M", " G"]),
  rate: value => scaled(value, 1000, ["", " k", " M", " G"], "/s"),
  share: value => digits(value * 100) + " %",
  bytes: value => scaled(value, 1024, binary),
  "bytes/s": value => scaled(value, 1024, binary, "/s"),
  seconds,
};
const timeFormat = options => { const form = new Intl.DateTimeFormat("en-GB", {timeZone: "UTC", ...options}); return time => form.format(time * 1000); };
const dateTime = timeFormat({dateStyle: "medium", timeStyle: "short"});
const hour = timeFormat({timeStyle: "short"}), day = timeFormat({day: "numeric", month: "short"});

// Axis tick increments for units where the default increments are not round numbers.
const doubled = Array.from({length: 60}, (_, number) => 2 ** number);
const tens = (first, length) => Array.from({length}, (_, number) => [1, 2, 5].map(factor => factor * 10 ** (first + number))).flat();
const steps = {
  bytes: doubled, "bytes/s": doubled,
  count: tens(0, 12),
  seconds: [...tens(-6, 7), 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21600, 43200, ...doubled.map(number => number * 86400)],
};

// Series with the same name have the same color in all charts.
const names = new Map();
function color(name) {
  if (!names.has(name)) names.set(name, names.size);
  return `oklch(${dark.matches ? 74 : 58}% 0.15 ${(250 + names.get(name) * 137.5) % 360})`;
}

function draw(panel, container) {
  const format = units[panel.unit];
  const style = getComputedStyle(document.documentElement);
  const axis = {stroke: style.getPropertyValue("--soft"), grid: {stroke: style.getPropertyValue("--line"), width: 1}, ticks: {show: false}};
  const chart = new uPlot({
    width: container.clientWidth, height: 190,
    tzDate: time => uPlot.tzDate(new Date(time * 1000), "UTC"),
    cursor: {sync: {key: "all"}, y: false},
    scales: {y: {range: (_, low, high) => [Math.min(low, 0), panel.unit === "share" && high <= 1 ? 1 : high * 1.1 || 1]}},
    legend: {markers: {fill: (_, number) => color(panel.lines[number - 1].name)}},
    axes: [
      {...axis, incrs: steps.seconds.filter(step => step >= 60), values: (_, ticks) => ticks.map((time, number) => hour(time) + (!number || time % 86400 === 0 ? `\n${day(time)}` : ""))},
      {...axis, size: 68, values: (_, ticks) => ticks.map(format), ...(steps[panel.unit] && {incrs: steps[panel.unit]})},
    ],
    series: [{}, ...panel.lines.map(line => ({
      label: line.name, stroke: color(line.name), width: 1.5, points: {size: 3},
      value: (_, value, __, at) => {
        const current = at === null ? line.values.at(-1) ?? line.values.at(-2) : value;  // without a cursor, the latest available value
        return current == null ? "–" : format(current);
      },
    }))],
  }, [times, ...panel.lines.map(line => line.values)], container);
  charts.push({chart, panel, container});
}

function drawAll(containers) {
  for (const {chart} of charts.splice(0)) chart.destroy();
  for (const [panel, container] of containers) draw(panel, container);
}

const header = add(document.body, "header");
add(header, "h1", data.site);
add(header, "p", `${dateTime(times[0])} to ${dateTime(times.at(-1))} UTC. Drag over a chart to zoom, double-click to reset.`);
const nav = add(document.body, "nav");
const containers = [];
for (const dashboard of data.dashboards) {
  add(nav, "a", dashboard.title, {href: `#${dashboard.name}`});
  add(document.body, "h2", dashboard.title, {id: dashboard.name});
  const section = add(document.body, "section");
  for (const panel of dashboard.panels) {
    const card = add(section, "article");
    add(card, "h3", panel.title, {title: panel.query});
    add(card, "p", panel.description);
    if (panel.problem) add(card, "p", panel.problem, {className: "bad"});
    else if (!panel.lines.length) add(card, "p", "No data in this time range", {className: "bad"});
    else containers.push([panel, add(card, "div")]);
    if (panel.more) add(card, "p", `Showing the top ${panel.lines.length} series; ${panel.more} more are not shown.`);
  }
}
drawAll(containers);
dark.addEventListener("change", () => drawAll(containers));
addEventListener("resize", () => charts.forEach(({chart, container}) => chart.setSize({width: container.clientWidth, height: 190})));

if (data.zones.length > 1) {
  const choice = add(add(nav, "label", "Zone "), "select");
  for (const zone of ["all", ...data.zones]) add(choice, "option", zone);
  choice.addEventListener("change", () => {
    for (const {chart, panel} of charts)
      panel.lines.forEach((line, number) => chart.setSeries(number + 1, {show: choice.value === "all" || !line.zone || line.zone === choice.value}));
  });
}

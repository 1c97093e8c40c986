/** Uses the colors of the VS Code theme, or the system's light or dark mode. High contrast themes do not define all colors. */
export const pageStyle = `
:root { color-scheme: light dark; --fg: var(--vscode-editor-foreground, light-dark(#1f2328, #d4d4d4)); --bg: var(--vscode-editor-background, light-dark(#fff, #1f1f1f));
 --dim: var(--vscode-descriptionForeground, light-dark(#59636e, #9d9d9d)); --line: var(--vscode-contrastBorder, var(--vscode-widget-border, light-dark(#d1d9e0, #3c3c3c)));
 --panel: var(--vscode-editorWidget-background, light-dark(#f6f8fa, #252526)); --link: var(--vscode-textLink-foreground, light-dark(#0969da, #4daafc)); --code: var(--vscode-textCodeBlock-background, light-dark(#eaeef2, #181818));
 --good: var(--vscode-charts-green, light-dark(#1a7f37, #73c991)); --warning: var(--vscode-editorWarning-foreground, light-dark(#9a6700, #cca700));
 --error: var(--vscode-editorError-foreground, light-dark(#cf222e, #f14c4c)); --info: var(--vscode-editorInfo-foreground, light-dark(#0969da, #3794ff)); }
:root { --grid: color-mix(in srgb, var(--fg) 16%, transparent); }
.vscode-light, .vscode-high-contrast-light { color-scheme: light; } .vscode-dark, .vscode-high-contrast:not(.vscode-high-contrast-light) { color-scheme: dark; }
* { box-sizing: border-box; }
body { margin: 0 auto; max-width: 1320px; padding: 16px 20px; background: var(--bg); color: var(--fg); font: var(--vscode-font-size, 14px)/1.5 var(--vscode-font-family, system-ui, sans-serif); }
h1 { font-size: 1.45em; font-weight: 500; line-height: 1.3; margin: 0; overflow-wrap: anywhere; }
h2, caption, legend { font-size: .95em; font-weight: 600; margin: 0; padding: 0 0 6px; text-align: start; } h2:not(:first-child) { margin-top: 20px; }
h3 { display: inline; font-size: 1.02em; margin: 0; overflow-wrap: anywhere; } .dim { color: var(--dim); } p { margin: 4px 0; overflow-wrap: anywhere; }
a { color: var(--link); } p.dim a { text-decoration: underline; } code, .check, pre { font-family: var(--vscode-editor-font-family, ui-monospace, monospace); font-size: .9em; } code { color: inherit; background: none; white-space: nowrap; } .action code { background: var(--code); } code.long, .place, .check { white-space: normal; overflow-wrap: anywhere; }
a:focus-visible, button:focus-visible, summary:focus-visible { outline: 2px solid var(--vscode-focusBorder, var(--link)); outline-offset: 1px; }
summary { cursor: pointer; overflow-wrap: anywhere; } ul, dl { margin: 4px 0; padding-inline-start: 20px; } dt { overflow-wrap: anywhere; } dd { color: var(--dim); margin: 0 0 6px 20px; overflow-wrap: anywhere; }
.note { border-inline-start: 3px solid var(--warning); padding-inline-start: 8px; } .access, .earlier { margin-top: 18px; } .access .actions { margin-top: 4px; } footer { margin-top: 24px; color: var(--dim); }
.visually-hidden { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }

.top { display: grid; grid-template-columns: auto 1fr; gap: 0 12px; border-bottom: 1px solid var(--line); padding-bottom: 12px; margin-bottom: 16px; } .top .actions { grid-column: 2; }
.flag { white-space: nowrap; } .gaps { grid-column: 1 / -1; order: 2; } .gaps summary, .menu summary { color: var(--dim); } .menu a { display: block; }
@media (min-height: 480px) and (min-width: 500px) { [data-key] > .top { position: sticky; top: 0; z-index: 2; max-height: 40vh; overflow-y: auto; margin-top: -8px; padding-top: 8px; background: var(--bg); } :root { scroll-padding-top: var(--header-height, 0); } }
.state { width: 30px; height: 30px; border: 2px solid; border-radius: 50%; text-align: center; line-height: 26px; font-weight: 700; }
.old { --good: var(--dim); }
.healthy .state { color: var(--good); } .error .state { color: var(--error); } .warning .state { color: var(--warning); } .unknown .state { color: var(--dim); }
.detail { font-size: 1.05em; }
main { display: grid; grid-template-columns: minmax(0, 1fr); gap: 24px 28px; } aside { container-type: inline-size; }
main.calm { grid-template-columns: repeat(2, minmax(0, 1fr)); } .calm aside { order: -1; } main.beside { grid-template-columns: minmax(0, 2fr) minmax(370px, 1fr); } .wide > aside { max-width: 720px; }
#etcd-state:not(:first-child) { margin-top: 18px; } #etcd-state > summary { font-size: .95em; font-weight: 600; margin-bottom: 8px; }
main.text { display: block; max-width: 900px; }
@media (max-width: 860px) { main { display: flex; flex-direction: column; } } @media (max-width: 500px) { body { padding: 10px; } .top .actions { grid-column: 1 / -1; } } @media (max-width: 360px) { code { white-space: normal; overflow-wrap: anywhere; } }

.actions { display: flex; flex-wrap: wrap; gap: 4px 14px; align-items: baseline; margin: 8px 0 2px; } .actions a:not(:hover) { text-decoration: none; }
.actions .main { padding: 3px 11px; border: 1px solid var(--vscode-button-border, transparent); color: var(--vscode-button-foreground, #fff); background: var(--vscode-button-background, #0969da); }
#page:has(.plan:not(.completed)) :is(.top, main) .actions .main { border-color: var(--line); color: var(--link); background: none; }
.item-link { white-space: nowrap; }
.check { color: var(--dim); overflow-wrap: anywhere; }
.card { background: var(--panel); border: 1px solid var(--line); border-inline-start: 4px solid var(--dim); padding: 8px 12px; margin: 0 0 10px; }
.card.error { border-inline-start-color: var(--error); } .card.warning { border-inline-start-color: var(--warning); } .card.info { border-inline-start-color: var(--info); }
.card header > :is(.since, .urgency):has(+ :is(.since, .certainty))::after { content: '\\a0·' / ''; } article.error header > .urgency:has(+ *)::after { display: none; } .certainty { color: var(--dim); font-size: .92em; white-space: nowrap; }
.urgency { color: var(--dim); font-size: .92em; margin-inline-start: 6px; } article.error .urgency { color: var(--fg); font-weight: 600; border: 1px solid var(--error); border-radius: 9px; padding: 0 7px; white-space: nowrap; } .place { font-size: .92em; }
pre { margin: 6px 0; padding: 4px 8px; background: var(--code); overflow-wrap: anywhere; white-space: normal; } pre.command { flex: 1; min-width: 0; white-space: pre-wrap; user-select: all; } .copyable { display: flex; align-items: baseline; }
.copy, .terminal { margin-inline-start: 6px; padding: 0 6px; border: 1px solid var(--line); background: none; color: var(--link); font: inherit; font-size: .85em; cursor: pointer; white-space: nowrap; } .terminal { text-decoration: none; } .copy::before { content: attr(aria-label); } .copy[data-copied]::after { content: ' ✓'; }
 .action ol { margin: 4px 0; padding-inline-start: 2em; } del, ins { display: block; white-space: pre-wrap; text-decoration: none; padding-inline-start: 2ch; text-indent: -2ch; } del::before { content: '- '; } ins::before { content: '+ '; }
del { background: var(--vscode-diffEditor-removedLineBackground, light-dark(#ffebe9, #4b1818)); } ins { background: var(--vscode-diffEditor-insertedLineBackground, light-dark(#dafbe1, #373d29)); }

table { border-collapse: collapse; width: 100%; margin-top: 18px; font-size: .92em; } th, td { text-align: start; font-weight: 400; padding: 3px 10px 3px 0; vertical-align: middle; white-space: nowrap; } tr > :last-child { padding-inline-end: 0; } thead th { color: var(--dim); }
tbody th { max-width: 140px; overflow: hidden; text-overflow: ellipsis; } td.last { white-space: normal; } .chart { width: 30%; min-width: 50px; }
@container (max-width: 400px) { th, td { padding-inline-end: 6px; } tbody th { max-width: 90px; white-space: normal; overflow-wrap: anywhere; } } @container (max-width: 360px) { .chart { display: none; } th, td { white-space: normal; } }
svg.bar { display: block; width: 100%; height: 12px; } .track { fill: none; stroke: var(--line); } .used { fill: var(--info); } .free { fill: var(--info); opacity: .35; } .good { fill: var(--good); } .high { fill: var(--error); } .limit { stroke: var(--fg); stroke-width: 2; }
.trend { display: block; width: 100%; height: 20px; } .trend polyline { fill: none; stroke: var(--info); stroke-width: 2; vector-effect: non-scaling-stroke; }
.runs { display: flex; flex-wrap: wrap; gap: 3px; list-style: none; margin: 8px 0; padding: 0; } .runs li { width: 22px; height: 22px; line-height: 20px; text-align: center; border: 1px solid var(--good); border-radius: 3px; } .runs .warning { border-color: var(--warning); } .runs .unknown { border-color: var(--dim); } .runs .error { border-color: var(--error); } .runs a { display: block; color: var(--fg); text-decoration: none; }

.diagram { --above: max(0px, calc(58px - 10.4cqw)); --below: max(0px, calc(54px - 10.4cqw)); position: relative; container-type: inline-size; width: 100%; max-width: 560px; border: 0; margin: var(--above) auto 0; padding: 0; } .diagram legend { position: absolute; top: calc(0px - var(--above)); } .diagram svg { display: block; width: 100%; }
.diagram text { fill: var(--dim); font-size: 11px; text-anchor: middle; dominant-baseline: middle; paint-order: stroke; stroke: var(--bg); stroke-width: 10px; stroke-linejoin: round; }
.node { position: absolute; transform: translate(-50%, -22px); display: flex; flex-direction: column; align-items: center; width: max-content; max-width: 32cqw; text-align: center; line-height: 1.25; font-size: 13px; text-shadow: 0 0 3px var(--bg), 0 0 3px var(--bg), 0 0 3px var(--bg); } .node b { max-width: 100%; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } .node small { color: var(--dim); font-size: 12px; white-space: nowrap; }
.node.upper { transform: translate(-50%, calc(-100% + 22px)); } .upper .disc { order: 1; margin: 2px 0 0; }
.disc { flex: none; width: 44px; height: 44px; margin-bottom: 2px; border: 2px solid var(--good); border-radius: 50%; background: var(--bg); font-size: 17px; line-height: 40px; text-align: center; } .leader .disc { border-width: 4px; line-height: 36px; } .learner .disc { border: 2px dashed var(--info); }
.node.warning .disc { border-color: var(--warning); color: var(--warning); font-weight: 700; } .node.error .disc { border-color: var(--error); color: var(--error); font-weight: 700; } .node .fact { color: var(--fg); font-weight: 600; } .down small { color: var(--error); } .down .disc { border-style: dotted; } .node.unknown .disc { border: 2px dotted var(--dim); }
.diagram input { position: absolute; opacity: 0; } label .node { cursor: pointer; } label:hover .disc { background: var(--panel); } label:has(:checked) .disc { background: var(--vscode-list-activeSelectionBackground, light-dark(#cfe3fb, #04395e)); } label:has(:focus-visible) .disc { outline: 2px solid var(--vscode-focusBorder, var(--link)); outline-offset: 2px; }
.diagram output { display: none; } label:has(:checked) output { display: block; } .diagram:has(:checked) .hint { display: none; } .hint, .diagram output { margin: var(--below) 0 0; color: var(--dim); } label ~ .hint, .diagram output { min-height: 3em; } .diagram output { color: var(--fg); }
.link { stroke: var(--good); stroke-width: 2; } .link.learner { stroke: var(--info); stroke-dasharray: 4 4; } .link.down, .link.unknown { stroke: var(--dim); stroke-dasharray: 2 5; }
@container (max-width: 360px) { .diagram { --above: 0px; --below: 4px; } .diagram legend { position: static; } .diagram svg { display: none; } .diagram .node { position: static; transform: none; flex-direction: row; gap: 8px; max-width: 100%; margin: 4px 0; } .node .disc { order: 0; width: 26px; height: 26px; margin: 0; font-size: 12px; line-height: 22px; } .node.leader .disc { line-height: 18px; } label ~ .hint, .diagram output { min-height: 0; } .diagram .node b { white-space: normal; overflow-wrap: anywhere; text-align: start; } }
`;

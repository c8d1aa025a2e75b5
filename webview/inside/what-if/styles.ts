// The look of the two cards of a What if, and of its table.
import { addStyles } from '../../theme/styles.ts';

addStyles(`
kl-what-if-fields,.what-if-result{display:grid;grid-template:minmax(0,1fr)/minmax(0,1fr)}
kl-what-if-axis{display:block}
.card.what-if-card{--rim:var(--kl-decideRim);margin:0;justify-content:space-evenly;gap:4px;padding-block:6px}
.card.what-if-card.short{gap:2px;padding-block:3px}
.card.what-if-card.side{justify-content:flex-start;overflow-y:auto}
.card.what-if-card.tone-good{--rim:var(--kl-okRim)}
.card.what-if-card.tone-bad{--rim:var(--kl-badRim)}
.what-if-card .why-button,.what-if-more{flex:none;margin:-2px -4px -2px 0}
.what-if-card.short .card-sentence{font-size:12px;line-height:15px}
.what-if-more{position:relative;display:flex;align-items:center;gap:2px;padding:0 4px;border-radius:4px}
.what-if-more select{position:absolute;inset:0;width:100%;opacity:0;cursor:pointer;color:var(--fg);background:var(--bg)}
.what-if-more:has(:focus-visible){outline:1px solid var(--vscode-focusBorder)}
.what-if-fields{display:grid;grid-template-columns:repeat(2,minmax(30%,auto));gap:4px}
.side .what-if-fields{grid-template-columns:minmax(0,1fr)}
.what-if-field{display:flex;align-items:center;gap:4px;min-width:0;height:28px;padding:0 2px 0 8px;border-radius:6px;font-size:11px;cursor:pointer;
 background:color-mix(in srgb,var(--fg) 7%,transparent);box-shadow:inset 0 0 0 1px var(--bd)}
.what-if-field.chosen{background:var(--kl-litSoft);box-shadow:inset 0 0 0 1.5px var(--vscode-focusBorder)}
.side .what-if-field.chosen{flex-wrap:wrap;justify-content:flex-end;height:auto;padding-block:2px}
.what-if-field b{flex:none;max-width:55%;font-size:12px;font-weight:600;color:var(--kl-strong)}
.what-if-field .present{flex:1 20 auto;min-width:28px;max-width:max-content;margin-left:auto;text-align:right}
.what-if-field input{width:calc(var(--letters)*.95ch + 16px);min-width:32px;max-width:100%;height:24px;padding:0 5px;font:inherit;text-align:center;text-overflow:ellipsis;
 color:var(--kl-strong);background:var(--bg);border:1px solid var(--quiet);border-radius:5px;outline-offset:-1px}
.what-if-field input[aria-invalid=true]{border-color:var(--bad)}
.what-if-foot{display:flex;flex-wrap:wrap;align-items:center;justify-content:flex-end;gap:4px 8px}
.what-if-foot .card-note{flex:1 1 110px;overflow-wrap:anywhere}
.what-if-foot .card-note.what-if-refusal{color:var(--kl-badText)}
.what-if-foot progress{width:110px;height:10px;accent-color:var(--kl-decide)}
.what-if-foot [aria-disabled=true]{opacity:.5;cursor:default}
.side .what-if-foot,.side .what-if-foot .card-actions{flex-wrap:wrap;justify-content:flex-start;gap:8px}
.card.what-if-card.side[data-fit~=snug] .card-note{font-size:11px;line-height:14px}
.what-if-paper{outline-offset:-2px}
.what-if-paper [data-part^="limit/"]{cursor:pointer}
.text-view.what-if-details{line-height:20px}
.what-if-details table{width:100%;margin-top:8px;border-collapse:collapse;font-size:12px}
.what-if-details :is(th,td){padding:1px 8px 1px 0;border-bottom:1px solid var(--line);text-align:left;overflow-wrap:anywhere}
.what-if-details th[scope=row]{font-weight:400}
@media (max-width:439px){.what-if-fields{grid-template-columns:minmax(0,1fr)}}
`);

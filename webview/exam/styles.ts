// The styles that the page of mock exams adds to those of the lesson page.
import '../lesson/styles.ts';
import { addStyles } from '../theme/styles.ts';

addStyles(`
.exam{--tone:var(--acc)}
.exam code{font-variant-ligatures:none}
.exam .passed{--tone:var(--ok)}
.exam .failed,.late{--tone:var(--warn)}
.exam[aria-busy=true] button{opacity:1}
.exam button:disabled{opacity:.45;cursor:default}
h3{font-size:1em;font-weight:600;margin:8px 0 6px}
.bar{display:block;position:relative;height:6px;border-radius:3px;background:var(--track);box-shadow:0 0 0 1px var(--edge)}
.bar span{display:block;height:100%;border-radius:inherit;background:var(--tone)}
.at-intro,.at-review{max-width:860px;padding:clamp(16px,4vh,40px) clamp(18px,4vw,36px) 0}
.at-intro h1,.at-review h1{font-size:2.15em;margin:0 0 4px}
.at-starting,.at-grading{max-width:420px;justify-content:center;text-align:center;gap:8px}
.figures{display:flex;flex-wrap:wrap;gap:8px;margin:10px 0 8px}
.figures div{flex:1 1 100px;display:flex;flex-direction:column-reverse;padding:8px 14px;border:1px solid var(--edge);border-radius:8px;background:var(--tint)}
.figures dt{color:var(--mute)}
.figures dd{margin:0;font-size:1.54em;line-height:1.3;font-weight:600}
.halves{display:flex;flex-wrap:wrap;gap:0 40px}
.halves section{flex:1 1 300px}
.rules,.domains{list-style:none;margin:0 0 12px;padding:0}
.rules li{display:grid;grid-template-columns:28px 1fr;padding:4px 0}
.rules .icon{margin-top:2px;color:var(--acc);stroke-width:1.4}
.domains li{display:grid;grid-template-columns:1fr auto;gap:3px 12px;padding:5px 0 7px}
.domains .bar{grid-column:1/-1}
.weight{white-space:nowrap;margin-left:6px}
.marked .bar::after{content:"";position:absolute;left:var(--mark);top:-3px;width:2px;height:12px;background:var(--fg)}
.exam .begin{margin-top:6px;gap:6px 14px}
.exam .begin .main{margin:0 6px 0 0}
.exam input[type=number]{width:8.1em;height:28px;margin-left:4px;padding:0 8px;font:1em var(--mono);border-radius:4px;
  color:var(--vscode-input-foreground,var(--fg));background:var(--vscode-input-background,var(--bg));border:1px solid var(--vscode-input-border,var(--line))}
.exam .links{margin:10px 0}
.head,.foot{position:sticky;z-index:1;margin:0 -18px;padding:10px 18px 12px;background:var(--bg)}
.head{top:0;margin-top:-16px;border-bottom:1px solid var(--line)}
.head p{margin:0 0 6px}
.head .clock{font-size:1.54em}
.head .bar{height:3px}
.chips{display:grid;grid-template-columns:repeat(var(--columns),minmax(24px,1fr));gap:5px;margin-top:12px}
.chips button{position:relative;height:28px;text-align:center;overflow-wrap:normal;color:var(--mute);border:1px dashed color-mix(in srgb,var(--fg) 35%,var(--bg));border-radius:5px}
.chips .seen{color:var(--fg);background:var(--track);border:1px solid var(--edge)}
.chips button:hover{border:1px solid var(--acc)}
.chips [aria-current=step]{font-weight:600;color:var(--vscode-button-foreground);background:var(--vscode-button-background);border:1px solid var(--edge)}
body[data-vscode-theme-kind^=vscode-high-contrast] .chips [aria-current=step]{color:var(--bg);background:var(--fg)}
.chips .icon{position:absolute;top:-6px;right:-5px;padding:1px;border-radius:8px;background:var(--bg)}
.chips .icon,.flag[aria-pressed=true] .icon{color:var(--warn);fill:currentColor}
.title{display:flex;align-items:baseline;gap:10px;margin:10px 0 2px}
.flag{display:flex;align-items:center;gap:4px;align-self:center;flex:none;margin-left:auto;min-height:26px;padding:0 10px 0 7px;border:1px solid var(--line);border-radius:13px}
.flag:hover{border-color:var(--mute)}
.flag[aria-pressed=true]{border-color:var(--warn);background:color-mix(in srgb,var(--warn) 14%,var(--bg))}
.task-text{font-size:1.04em;line-height:1.7}
.task-text li{margin-bottom:4px}
.unbroken{white-space:nowrap}
.copy{position:relative;white-space:normal;min-height:0;max-width:100%;line-height:1.4;cursor:copy;user-select:text}
.copy code{display:block;padding:0 4px;background:var(--acc0);box-shadow:inset 0 0 0 1px var(--edge)}
.copy:hover code{box-shadow:inset 0 0 0 1px var(--acc)}
.copied::after{content:"Copied";position:absolute;z-index:2;left:0;bottom:calc(100% + 3px);padding:1px 7px;border-radius:4px;white-space:nowrap;font-size:12px;color:var(--bg);background:var(--fg)}
.foot{bottom:0;margin-top:auto;padding-top:4px;border-top:1px solid var(--line)}
.foot p{margin:0 0 4px}
.pair{display:flex;gap:8px}
.pair button{display:flex;align-items:center;justify-content:center;gap:4px;margin:0}
@media (max-height:420px){.head,.foot{position:static}}
@media (max-width:340px){.chips{grid-template-columns:repeat(auto-fill,minmax(26px,1fr))}}
.result{display:flex;flex-wrap:wrap;align-items:center;gap:12px 28px}
.result>:last-child{flex:1 1 200px}
.ring{display:grid;place-items:center;flex:none}
.ring>*{grid-area:1/1}
.ring svg{width:124px;height:124px;fill:none;stroke:var(--line);stroke-width:8}
.ring .arc{stroke:var(--tone);stroke-linecap:round}
body[data-vscode-theme-kind^=vscode-high-contrast] .ring circle:first-child{stroke-width:1}
.ring path{stroke:var(--fg);stroke-width:2}
.ring b{font-size:2.3em}
.at-review .footer{align-items:center;padding-bottom:24px}
.at-review .footer .main{width:auto;margin:0}
`);

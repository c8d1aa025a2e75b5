// The colours and the classes that all pages of Home share. Each page adds its own styles.
import '../../theme/tokens.ts';
import { addStyles } from '../../theme/styles.ts';

addStyles(`
html{overflow:auto;text-rendering:geometricPrecision}
html::after{display:none}
html,body{height:auto}
body{--hi:color-mix(in srgb,var(--fg) 45%,#fff);--edge:color-mix(in srgb,var(--fg) 58%,var(--bg));--raised:var(--tint2);
  --mute:color-mix(in srgb,var(--vscode-descriptionForeground) 92%,var(--hi));
  --paper:color-mix(in srgb,var(--acc) 4%,var(--bg));--acc1:color-mix(in srgb,var(--acc) 70%,var(--bg));
  --badt:color-mix(in srgb,var(--bad) 68%,var(--hi));--okt:var(--ok);--focus:2px;
  --wash:9%;--face:5%;--rim:50%;--glow:38%;--sh:0 1px 2px #0005,0 4px 12px #0003;
  font-size:14px;line-height:20px;overflow:visible;overflow-wrap:break-word}
body[data-vscode-theme-kind$=light]{--hi:color-mix(in srgb,var(--fg) 50%,#000);--raised:var(--bg);--paper:var(--bg);
  --badt:color-mix(in srgb,var(--bad) 80%,#000);--okt:color-mix(in srgb,var(--ok) 80%,#000);
  --wash:11%;--face:6%;--glow:45%;--sh:0 1px 2px #0000000f,0 3px 10px #0000000d;
  --sky-line:#007ca6;--pink-line:#bf3f9a;--cobalt-line:#3d5ce0;--lime-line:#568200}
body[data-vscode-theme-kind*=contrast]{--hi:var(--fg);--edge:var(--fg);--raised:var(--bg);--paper:var(--bg);--acc1:var(--acc);--badt:var(--bad);
  --wash:0%;--face:0%;--rim:100%;--glow:0%;--sh:0 0 #0000}
.sky,.is-lesson{--c:#2dd4ff;--k:var(--sky-line,var(--c))}
.lime,.is-drill{--c:#b0ec3a;--k:var(--lime-line,var(--c))}
.cobalt,.is-task{--c:#6485ff;--k:var(--cobalt-line,var(--c))}
.pink{--c:#ff8ccb;--k:var(--pink-line,var(--c))}
.grey{--c:var(--edge);--k:var(--edge)}
main{max-width:1248px;margin:auto;padding:24px 32px 16px}
a,a:where(:hover){color:inherit;text-decoration:none}
a:focus:not(:focus-visible),h1:focus{outline:none}
b{font-weight:600;color:var(--hi)}
p{margin:0}
h1,h2,h3{margin:0;color:var(--hi);font-weight:600}
h1{font-size:24px;line-height:32px;letter-spacing:-.4px}
h2{font-size:15px}
h3{font-size:14px}
small{font-size:12px;line-height:18px;color:var(--mute);display:block}
code{font:.92em var(--mono);font-variant-ligatures:none;color:inherit;background:none;padding:0}
.row{display:flex;align-items:center;gap:6px;white-space:nowrap}
.grow{flex:1}
.ellipsis{min-width:0}
.smaller{font-size:13px}
.link{color:var(--acct);min-height:0;min-width:0;cursor:pointer}
:is(p,small):not(.row)>.link{text-decoration:underline;text-underline-offset:2px}
.ok{color:var(--okt)}
.icon.ok,.ok .icon{stroke-width:1.8}
.bad{color:var(--badt)}
.wrong{color:var(--badt);font-weight:700;text-decoration:underline wavy var(--bad) 1px;text-underline-offset:3px;text-decoration-skip-ink:none}
.page-head{gap:12px;margin-bottom:20px;flex-wrap:wrap;white-space:normal}
.page-head>.grow{min-width:min(300px,100%)}
.section-head{margin-bottom:10px;align-items:baseline;gap:2px 10px;flex-wrap:wrap;white-space:normal}
.button{display:inline-flex;align-items:center;justify-content:center;gap:7px;height:34px;padding:0 14px;border-radius:6px;font-size:13px;font-weight:500;
  white-space:nowrap;flex:none;background:var(--vscode-button-background);color:var(--vscode-button-foreground);border:1px solid var(--bd)}
.button:hover{background:var(--vscode-button-hoverBackground,var(--vscode-button-background));color:var(--vscode-button-foreground)}
.button.second{background:color-mix(in srgb,var(--fg) 9%,transparent);color:var(--hi)}
.button.second:hover{background:color-mix(in srgb,var(--fg) 16%,transparent)}
.button.large{height:44px;padding:0 22px 0 18px;font-size:15px;border-radius:8px}
.button:disabled{opacity:.5;cursor:default}
.icon-button{flex:none;width:28px;height:28px;border-radius:6px;display:grid;place-items:center;color:var(--mute)}
.icon-button:hover{background:var(--hover)}
.field{height:34px;width:300px;padding:0 10px;border:1px solid var(--quiet);border-radius:6px;color:var(--mute);font-size:13px}
.field input{all:unset;flex:1;min-width:0;height:100%;color:var(--fg)}
.field input::placeholder{color:var(--mute)}
.field:focus-within{outline:2px solid var(--vscode-focusBorder);outline-offset:-1px}
.box{border:1px solid var(--line);border-radius:14px;overflow:hidden}
.dots{position:relative;background:radial-gradient(color-mix(in srgb,var(--fg) 12%,var(--bg)) 1px,transparent 1.2px) 4px 4px/20px 20px}
[data-vscode-theme-kind*=contrast] .dots{background:none}
.card{position:relative;border-radius:10px;background:color-mix(in srgb,var(--c) var(--face),var(--paper));
  box-shadow:inset 0 0 0 1px color-mix(in srgb,var(--k) var(--rim),var(--bg)),var(--sh)}
.pill{position:relative;height:34px;padding:0 13px;border-radius:17px;background:var(--raised);box-shadow:inset 0 0 0 1px var(--quiet),var(--sh);font-size:13px;flex:none}
.pill .icon{color:var(--k)}
.tile{position:relative;flex:none;display:grid;place-items:center;width:22px;height:22px;border-radius:6px;font-size:12px;font-weight:700;line-height:1;color:#10161c;
  background:linear-gradient(#ffffff47,#fff0 70%),var(--c);
  box-shadow:inset 0 0 0 1px color-mix(in srgb,var(--k) 70%,var(--c)),0 1px 8px color-mix(in srgb,var(--c) var(--glow),transparent)}
.tile .icon{stroke-width:1.5}
.tile.medium{width:30px;height:30px;border-radius:8px;font-size:14px}
.tile.open{background:none;box-shadow:inset 0 0 0 1px var(--k);color:var(--k)}
.tile.next{background:var(--bg);box-shadow:inset 0 0 0 2px var(--k);color:var(--k)}
.tile.missed{background:var(--bg);box-shadow:inset 0 0 0 1.5px var(--bad);color:var(--bad)}
.tile.missed .icon{stroke-width:2;width:14px;height:14px}
.wire{flex:1;min-width:14px;height:0;border-top:1.5px solid var(--k,var(--edge));display:grid;place-content:center}
.wire.dashed{border-top:1.5px dashed var(--quiet)}
.entry{display:flex;align-items:center;gap:14px;padding:16px;outline-offset:-3px}
.entry+.entry{border-top:1px solid var(--line)}
a.entry:hover{background:var(--tint)}
.entry p{color:var(--mute);font-size:13px;margin-top:1px}
.entry>small{white-space:nowrap}
.empty-note{padding:26px 16px;font-size:13px;color:var(--mute)}
.home-notice{display:flex;align-items:center;gap:10px;margin-bottom:16px;padding:10px 14px;border:1px solid var(--warn);border-radius:10px;overflow-wrap:anywhere}
.switch{display:flex;flex-wrap:wrap;border-radius:7px;background:var(--tint2);padding:2px;font-size:13px;border:1px solid var(--bd)}
.switch>*{flex:auto;padding:4px 11px;border-radius:5px;color:var(--mute);text-align:center}
.switch>:hover{color:var(--hi)}
.switch>:is([aria-current],[aria-pressed=true]){background:var(--bg);color:var(--hi);font-weight:600;box-shadow:var(--sh),inset 0 0 0 1px var(--ring)}
.two-columns{display:grid;grid-template-columns:minmax(0,1fr);gap:30px 48px}
@media(min-width:1101px){.two-columns{grid-template-columns:minmax(0,1fr) 376px}}
@media(min-width:761px){.phone-only{display:none!important}}
@media(max-width:1100px){.wide-only{display:none!important}}
@media(max-width:760px){.no-phone{display:none!important}main{padding:18px 16px}.field{width:100%}}
`);

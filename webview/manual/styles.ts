// The layout of the manual: the list of pages, the front page, the outline and the dialogs.
import '../theme/tokens.ts';
import './prose-styles.ts';
import { addStyles } from '../theme/styles.ts';

addStyles(`
html{overflow:auto;scroll-padding-top:24px;-webkit-text-size-adjust:100%}
html::after{display:none}
html,body{height:auto}
*{scrollbar-width:thin}
body{--hi:color-mix(in srgb,var(--fg) 40%,#fff);--mute:color-mix(in srgb,var(--fg) 82%,var(--bg));--focus:2px;--side:280px;
  --raised:var(--tint);--shadow:0 16px 48px #000a;--mark:color-mix(in srgb,var(--warn) 28%,transparent);
  font-size:14px;line-height:20px;overflow:visible;overflow-wrap:break-word}
body[data-vscode-theme-kind$=light]{--hi:color-mix(in srgb,var(--fg) 45%,#000);--raised:var(--bg);--shadow:0 16px 48px #0003;
  --mute:color-mix(in srgb,var(--fg) 86%,var(--bg))}
body[data-vscode-theme-kind*=contrast]{--hi:var(--fg);--mute:var(--fg);--mark:transparent}
[hidden]{display:none!important}
a,a:where(:hover){color:inherit;text-decoration:none}
a:focus:not(:focus-visible),[tabindex="-1"]:focus{outline:none}
p,ul,h1,h2,h3{margin:0}
ul{padding:0;list-style:none}
h1,h2,h3,h4,b,strong{color:var(--hi);font-weight:600}
h1{font-size:32px;line-height:40px;letter-spacing:-.7px}
code{font:.875em var(--mono);font-variant-ligatures:none;color:inherit;background:none;padding:0}
kbd{padding:0 6px;border:1px solid var(--line);border-radius:4px;background:none;box-shadow:none;color:inherit;font:inherit;font-size:12px}
summary{display:flex;align-items:center;justify-content:space-between;cursor:pointer;list-style:none}
summary::-webkit-details-marker{display:none}
[open]>summary .icon{rotate:90deg}
.tool{display:flex;flex:none;align-items:center;justify-content:center;gap:8px;min-width:32px;height:36px;border-radius:8px}
.tool:hover:enabled{background:var(--tint2)}
.tool:disabled{opacity:.35;cursor:default}

.manual{display:grid;grid-template-columns:minmax(0,760px) 200px;justify-content:center;gap:48px;padding:0 24px 0 calc(var(--side) + 48px)}
.manual.is-front{grid-template-columns:minmax(0,960px);padding-right:48px}
main{padding:36px 0 64px}
.bar,.side{position:fixed;left:0;width:var(--side);border-right:1px solid var(--line);background:var(--tint)}
.bar{z-index:2;top:0;display:flex;align-items:center;gap:2px;height:68px;padding:0 16px}
.side{top:68px;bottom:0;overflow:auto;overscroll-behavior:contain;scroll-padding:80px}
.to-menu{display:none}
.to-search{display:flex;flex:1;align-items:center;gap:8px;min-width:0;height:36px;padding:0 8px 0 12px;border:1px solid var(--outline);
  border-radius:8px;background:var(--bg);color:var(--mute)}
.tool+.to-search:not(.to-menu+*){margin-left:6px}
.to-search:hover{border-color:var(--acct)}
.to-search span{flex:1}

.pages{padding:0 16px 32px}
.pages a{display:block;padding:5px 12px;border-radius:6px;font-size:13.5px;outline-offset:-2px}
.pages a:hover{background:var(--tint2);color:var(--hi)}
.pages a[aria-current]{background:var(--acc0);box-shadow:inset 0 0 0 1px var(--ring);color:var(--hi);font-weight:600}
.pages details{margin-top:8px;padding-top:8px;border-top:1px solid var(--line)}
.pages summary{padding:6px 8px 6px 12px;border-radius:6px;color:var(--hi);font-weight:600}
.pages p{padding:12px 12px 2px;color:var(--mute);font-size:11px;font-weight:600;letter-spacing:.5px;text-transform:uppercase}
.pages small{display:none}
.pages summary+p{padding-top:4px}

.outline{position:sticky;top:0;align-self:start;max-height:100vh;padding:42px 0 24px;overflow:auto;font-size:13px;line-height:18px}
.outline p{margin-bottom:8px;color:var(--hi);font-weight:600}
.outline a{display:block;padding:5px 0 5px 14px;box-shadow:inset 1px 0 var(--line);color:var(--mute);outline-offset:-2px}
.outline .level-3 a{padding-left:26px}
.outline a:hover{color:var(--hi)}
.outline a[aria-current]{box-shadow:inset 2px 0 var(--acct);color:var(--acct)}
.folded-outline{display:none;margin-top:16px;border:1px solid var(--line);border-radius:8px;font-size:14px}
.folded-outline summary{padding:6px 12px;color:var(--mute)}
.prose .folded-outline ul{margin:0;padding:0 12px 8px;list-style:none}
.folded-outline .level-3{padding-left:16px}

.neighbours{display:grid;grid-template-columns:1fr 1fr;gap:16px;margin-top:56px}
.neighbours a{padding:12px 16px;border:1px solid var(--line);border-radius:10px;color:var(--acct);font-weight:500}
.neighbours a:hover{border-color:var(--acct)}
.neighbours small{display:block;color:var(--mute);font-size:12px;font-weight:400}
.neighbours .next{grid-column:2;text-align:right}

.notice{margin-bottom:20px;padding:10px 14px;border:1px solid var(--warn);border-radius:10px}
.prose.lead p{margin:8px 0 0}
main>.to-search{width:100%;height:48px;margin-top:20px;padding:0 14px 0 16px;gap:12px;border-radius:12px;background:var(--tint);font-size:16px}
.part{margin-top:32px}
.part+.part{padding-top:28px;border-top:1px solid var(--line)}
.part h2{display:flex;align-items:center;gap:12px;font-size:20px;line-height:28px;letter-spacing:-.3px}
.tile{display:grid;place-items:center;width:28px;height:28px;border-radius:8px;background:linear-gradient(#ffffff47,#fff0 70%),var(--c);color:#10161c}
.tile .icon{stroke-width:1.5}
.tile-0{--c:#2dd4ff}.tile-1{--c:#b0ec3a}.tile-2{--c:#ff8ccb}.tile-3{--c:#8fa6ff}
.topics{display:grid;grid-template-columns:repeat(auto-fill,minmax(230px,1fr));gap:20px 32px;margin-top:16px}
.topic h3{margin-bottom:4px;font-size:14px}
.topic a{display:inline-block;padding:3px 0;color:var(--acct)}
.topic small{display:block;margin:-3px 0 3px;color:var(--mute);font-size:13px}
.topic a:hover{text-decoration:underline}
.topic.is-untitled{grid-column:1/-1}
.topic.is-untitled ul{columns:230px;column-gap:32px}

dialog{padding:0;border:1px solid var(--outline);background:var(--raised);color:inherit;box-shadow:var(--shadow)}
dialog::backdrop{background:#0007}
dialog.search[open]{display:flex;flex-direction:column;width:min(720px,100vw - 32px);max-height:calc(100vh - 80px);margin-top:40px;border-radius:14px;overflow:hidden}
.search-field{display:flex;flex:none;align-items:center;gap:12px;height:56px;padding:0 12px 0 20px;border-bottom:1px solid var(--line)}
.search-field input,.search-field input:focus{flex:1;min-width:0;height:100%;padding:0;border:0;outline:0;background:none;color:var(--hi);font:inherit;font-size:17px}
.search-field input::placeholder{color:var(--mute)}
#hits{padding:8px;overflow:auto;overscroll-behavior:contain;scroll-padding:8px;border-bottom:1px solid var(--line)}
#hits li{padding:9px 12px;border-radius:8px;cursor:pointer}
#hits li:hover{background:var(--tint2)}
#hits li[aria-selected=true]{background:var(--acc0);box-shadow:inset 0 0 0 1px var(--acct)}
#hits p{margin-top:2px;font-size:13px;line-height:19px;overflow-wrap:anywhere}
.hit-title{display:flex;align-items:baseline;justify-content:space-between;gap:12px}
.hit-title :is(span,small){color:var(--mute);font-weight:400}
.hit-title small{flex:none;font-size:12px}
mark{border-radius:2px;background:var(--mark);color:var(--hi)}
[data-vscode-theme-kind*=contrast] mark{font-weight:700;text-decoration:underline}
.search-note{display:flex;flex:none;justify-content:space-between;padding:10px 20px;color:var(--mute);font-size:13px}
.keys kbd:nth-child(n+3){margin-left:12px}
dialog.menu{width:min(320px,86vw);height:100%;max-height:none;margin:0;border-width:0 1px 0 0;overscroll-behavior:contain}
.menu .pages{min-height:100%;padding-top:12px}
.menu .tool{position:sticky;top:12px;float:right;width:36px;margin-left:8px;background:var(--raised)}
.menu .pages a{padding-block:8px;font-size:14px}
dialog.enlarged{max-width:calc(100vw - 16px);max-height:none;border-radius:10px;overflow:hidden;cursor:zoom-out}
.enlarged div{max-height:calc(100vh - 18px);overflow:auto}
.enlarged img{display:block;max-width:max(100%,900px)}
.enlarged .tool{position:absolute;top:8px;right:8px;width:36px;border:1px solid var(--outline);background:var(--bg)}

@media(max-width:1199px){
  .manual{grid-template-columns:minmax(0,760px);padding-right:48px}
  .outline{display:none}
  .folded-outline{display:block}}
@media(max-width:899px){
  html{scroll-padding-top:68px}
  .manual,.manual.is-front{padding:52px 24px 0}
  main{padding-top:24px}
  .bar{width:100%;height:52px;padding:0 16px;border-right:0;border-bottom:1px solid var(--line);background:var(--bg)}
  .bar .to-search{flex:0 1 200px}
  .side{display:none}
  .to-menu{display:flex;margin-right:auto;padding:0 8px}}
@media(max-width:599px){
  .manual,.manual.is-front{padding:52px 16px 0}
  h1{font-size:26px;line-height:32px;letter-spacing:-.5px}
  .bar{padding-left:8px}
  .bar .to-search{flex-basis:150px}
  .neighbours{gap:8px}
  dialog.search[open]{width:100%;max-width:none;height:100%;max-height:none;margin:0;border:0;border-radius:0}
  .keys,.to-search kbd{display:none}}
@media print{.bar,.side,.outline,.folded-outline,.neighbours,.copy{display:none!important}.manual{display:block;padding:0!important}}
`);

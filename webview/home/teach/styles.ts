// The styles of the pages Hand in and Teach.
import { addStyles } from '../../theme/styles.ts';

addStyles(`
.tile.bare{background:none;box-shadow:none;color:var(--mute);font-weight:400}
.tile.bare.ok{color:var(--okt)}
.tile.claimed{background:color-mix(in srgb,var(--warn) 16%,var(--bg));box-shadow:inset 0 0 0 1.5px var(--warn);color:inherit}
.hand-in{max-width:460px;margin:min(64px,6vh) auto;padding:28px;display:grid;grid-template-columns:minmax(0,1fr);gap:20px}
.hand-in div.row{flex-wrap:wrap;margin-bottom:8px}
.hand-in .repeat{display:grid;gap:8px;justify-items:start;padding:12px 14px;border:1px solid var(--warn);border-radius:10px}
.hand-in .field{width:100%;margin-top:4px}
.teach{min-height:calc(100vh - 100px)}
.teach .switch{width:fit-content;max-width:100%;margin-bottom:16px;flex-wrap:nowrap;overflow-x:auto;scrollbar-width:thin}
.teach .switch>*{flex:none;outline-offset:-2px}
.teach .switch+.class-columns{--switch:50px}
.teach progress{width:160px;margin-right:10px;accent-color:var(--acct)}
.teach .copied{margin-bottom:16px;padding:10px 14px;border-radius:10px;background:var(--tint);overflow-wrap:anywhere}
.teach .copied code{user-select:all}
.teach .drop{position:relative;border:1.5px dashed var(--quiet);border-radius:14px;padding:18px;display:grid;place-content:center;justify-items:center;
  gap:2px;text-align:center;font-size:13px}
.teach .drop.tall{height:340px;gap:8px}
.teach.is-dragged .drop{border:1.5px solid var(--acct);background:var(--acc0)}
.teach .folder-target{display:none;position:fixed;inset:0;z-index:9;width:100%;height:100%;opacity:0}
.teach.is-dragged .folder-target{display:block}
.teach .chooser{white-space:nowrap}
.teach .chooser:has(:focus-visible){outline:2px solid var(--vscode-focusBorder);outline-offset:2px}
.class-columns{display:grid;grid-template-columns:minmax(0,1fr) 336px;gap:24px;align-items:start}
.class-side{display:grid;grid-template-columns:minmax(0,1fr);gap:16px}
.teach .marks{position:relative;max-height:max(320px,100vh - var(--above,124px) - var(--switch,0px));overflow:auto;scrollbar-width:thin;scroll-padding:70px 0 40px}
.top-bar~main .marks{--above:176px}
.marks table{width:100%;border-spacing:0;font-size:13px;white-space:nowrap}
.marks :is(td,th){padding:0 8px;height:32px;text-align:left;font-weight:400;border-bottom:1px solid color-mix(in srgb,var(--line) 55%,var(--bg))}
.marks tr>:first-child{padding-left:18px}
.marks tr>:last-child{padding-right:18px}
.marks bdi{display:block;width:max-content;max-width:128px;padding:4px 0;line-height:16px;white-space:normal;overflow-wrap:anywhere}
.marks bdi small{display:block}
.marks thead th,.marks tfoot td{position:sticky;background:var(--tint);z-index:1;font-size:12px;line-height:16px;color:var(--mute)}
.marks thead th{top:0;height:50px;padding-block:8px}
.marks thead [title]{vertical-align:top}
.marks tfoot td{bottom:0;height:38px;border-top:1px solid var(--line);border-bottom:0}
.marks .task-title{display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:3;overflow:hidden;white-space:normal}
.marks .row{gap:4px}
.marks .tile{width:18px;height:18px;border-radius:5px}
.teach .marks .tile .icon{width:12px;height:12px;stroke-width:2}
.teach .marks .hot{background:color-mix(in srgb,var(--bad) calc(var(--wash)*.4),var(--bg))}
.marks .claim{display:inline-block;padding:4px 0;font-size:12px;line-height:16px;font-weight:600;white-space:pre}
.marks .right{text-align:right}
.marks .right:nth-child(2){padding-right:20px}
.marks .link{min-height:24px}
.marks tbody tr:hover{background:var(--tint)}
.marks .has-note>*{border-bottom:0}
.marks .remark{white-space:normal;overflow-wrap:anywhere;color:var(--mute);font-size:12px;line-height:16px;padding-block:4px}
.marks .has-note+tr>td{height:auto;padding-top:0}
.marks .remark .icon{display:inline;vertical-align:-3px;margin-right:6px}
@media(hover:hover){.marks tr:not(:hover,:focus-within) .calm{opacity:0}}
.most-missed{padding:20px}
.most-missed h2{font-size:19px;line-height:26px;letter-spacing:-.3px;margin:6px 0 2px}
.most-missed .button{width:100%;margin-top:6px}
.most-missed .tally{display:flex;gap:3px;margin:14px 0 20px}
.most-missed u{flex:1;height:22px;border-radius:3px;background:var(--line)}
.most-missed u.full{background:color-mix(in srgb,var(--bad) 72%,var(--bg))}
[data-vscode-theme-kind*=contrast] .most-missed u:not(.full){background:none;border:1px solid var(--line)}
.most-missed .cause{display:flex;gap:12px;width:100%;padding:12px 0;border-top:1px solid var(--line);font-size:13px;text-align:left;white-space:normal;
  overflow-wrap:anywhere}
.most-missed .cause>b{flex:none;font-size:19px;min-width:18px}
.most-missed .cause .grow>*{display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:3;overflow:hidden}
.most-missed .cause[aria-pressed=true]{background:var(--acc0);box-shadow:-20px 0 var(--acc0),20px 0 var(--acc0)}
.most-missed .cause[aria-pressed=true] .grow>*{display:block}
.most-missed .cause[aria-pressed=true]>.icon{rotate:180deg}
.most-missed .cause>.icon{align-self:center;color:var(--mute)}
.most-missed .cause small{padding:3px 0}
@media(max-width:1100px){.class-columns{grid-template-columns:minmax(0,1fr);gap:16px}.class-side{display:contents}.most-missed{order:-1}}
`);

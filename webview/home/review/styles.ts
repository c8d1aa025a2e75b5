// The styles of the review.
import { addStyles } from '../../theme/styles.ts';

addStyles(`
.review{display:grid;grid-template-columns:280px minmax(0,1fr);grid-template-rows:auto 1fr;gap:0 44px;margin-top:6px}
.review .finding{grid-area:1/2/3;container-type:inline-size}
.review .attempt{margin-bottom:24px}
.review .back{gap:2px;margin-left:-4px}
.review .task-grid{display:grid;grid-template-columns:repeat(auto-fill,minmax(30px,1fr));gap:5px;margin-top:12px}
.review .task-grid a{height:40px;border-radius:7px;font-size:12px;line-height:16px;display:grid;place-content:center;justify-items:center;background:var(--tint);border:1px solid var(--bd)}
.review .task-grid a:hover{background:var(--tint2)}
.review .task-grid .icon{width:13px;height:13px;stroke-width:2}
.review .task-grid [aria-current]{box-shadow:0 0 0 2px var(--hi);background:none;font-weight:600}
.review .about{font-size:13px;min-width:0}
.review .about h2{margin:2px 0 10px}
.review .goal{display:flex;gap:8px;width:calc(100% + 20px);padding:9px 10px;margin:0 -10px;border-radius:8px;white-space:normal;text-align:left}
.review .goal>:first-child{margin-top:2px}
.review button.goal:hover{background:var(--tint)}
.review button.goal[aria-pressed=true]{background:color-mix(in srgb,var(--bad) calc(var(--wash)*.7),var(--bg));box-shadow:inset 0 0 0 1px var(--bd)}
.review .goal[aria-pressed=true] .grow{font-weight:600;color:var(--hi)}
.review .cut{flex:none;display:grid;place-items:center;width:16px;height:16px;border-radius:50%;background:var(--bad);color:var(--bg)}
.review .cut .icon{width:12px;height:12px;stroke-width:2.4}
.review .wire .cut{width:20px;height:20px;box-shadow:0 0 0 2px var(--bg),0 0 0 6px color-mix(in srgb,var(--bad) 24%,transparent)}
.review .wanted .wire .cut{background:var(--edge);box-shadow:0 0 0 2px var(--bg)}
.review details{border-bottom:1px solid var(--line)}
.review details:first-of-type{border-top:1px solid var(--line);margin-top:14px}
.review summary{cursor:pointer;display:flex;align-items:center;gap:8px;padding:10px 0}
.review [open]>summary .icon{rotate:90deg}
.review .prose>*{margin:0 0 10px}
.review .prose :is(ol,ul){padding-left:18px;display:grid;gap:6px}
.review .prose pre{white-space:pre-wrap;font:.92em/1.5 var(--mono)}
.review .sources{display:grid;gap:4px;margin-top:20px}
.review .sources a{gap:8px;min-height:24px;white-space:normal}
.review h1{scroll-margin:24px}
.review h1.long{font-size:20px;line-height:28px;letter-spacing:-.25px}
.review h1 code{font-weight:700}
.review h1~p{margin-top:4px}
.review :is(h1,dd,.prose,.goal .grow){overflow-wrap:anywhere}
.review .compared{padding:28px 20px;margin-top:18px}
.review .compared>p{margin:-8px 0 14px 70px}
.review .stop{padding:8px 12px;border-radius:8px;background:var(--raised);box-shadow:inset 0 0 0 1px var(--quiet),var(--sh)}
.review .stop.faulty{box-shadow:inset 0 0 0 1.5px var(--bad),0 0 0 4px color-mix(in srgb,var(--bad) var(--wash),transparent)}
.review .values{display:grid;grid-template-columns:70px minmax(180px,max-content);align-items:center;gap:16px 0;margin:0}
.review .values dd{display:flex;align-items:center;gap:10px;margin:0;padding:11px 16px 11px 12px;color:var(--hi)}
.review .ways{display:grid;grid-template-columns:70px auto var(--stops,) minmax(44px,2fr) auto auto;align-items:center;gap:28px 0}
.review .stops-1{--stops:minmax(36px,1fr) auto}
.review .stops-2{--stops:repeat(2,minmax(32px,1fr) auto)}
.review .trip{display:contents}
.review .trip .pill{height:auto;min-height:34px;padding-block:4px;white-space:normal}
.review .trip .card{padding:10px 14px 10px 10px;gap:8px}
.review .outcome{padding-left:18px;max-width:150px;font-weight:600;font-size:13px}
.review .outcome small{font-weight:400}
.review .panes{display:flex;gap:20px;margin-top:24px}
.review .panes>*{flex:1;min-width:0;font-size:13px}
.review .panes>:is(:first-child,.whole){flex:1.3}
.review .panes>:has(>.blank)+.whole{flex:4}
.review .panes>div>p{margin-top:8px;color:var(--mute);white-space:normal}
.review .part{margin:8px 0 4px}
.review :is(.lines,.blank){border-radius:10px;background:var(--tint);border:1px solid var(--bd);padding:8px 0}
.review .blank{padding:32px 16px;text-align:center}
.review .lines{font:13px/19px var(--mono);font-variant-ligatures:none}
.review .lines>*{display:flex;width:100%;padding:4px 12px;text-align:left;outline-offset:-2px}
.review .lines span{white-space:pre-wrap;overflow-wrap:anywhere}
.review .lines i{font-style:normal;color:var(--mute);flex:none;margin-right:12px;white-space:pre}
.review .lines em{font:12px/19px var(--vscode-font-family);margin-left:auto;padding-left:10px;color:var(--badt);flex:none;max-width:36%;white-space:normal;text-align:right}
.review .commands{position:relative;max-height:max(220px,100vh - 500px);overflow:auto;scrollbar-width:thin}
.review .commands>:is(:hover,.origin){background:var(--tint2);color:var(--hi)}
.review .lines .removed{background:color-mix(in srgb,var(--bad) 16%,var(--bg))}
.review .lines .added{background:color-mix(in srgb,var(--ok) 17%,var(--bg))}
.review .lines :is(.added,.removed,.origin) i{color:inherit}
.review .next-steps{position:sticky;bottom:0;background:var(--bg);padding:12px 0;margin-top:12px;gap:10px;flex-wrap:wrap}
.review .next-steps .link{display:flex;align-items:center;min-height:24px;font-size:13px}
.review .same{margin-inline:8px}
.review-overview .entry{padding:9px 16px;gap:12px}
.review-overview .place{width:18px;text-align:right;flex:none}
.review .domain-score{display:grid;grid-template-columns:1fr auto;gap:6px 12px;padding:10px 0;font-size:13px}
.review .gauge{grid-column:1/3;position:relative;height:8px;border-radius:4px;background:linear-gradient(90deg,currentColor var(--value),var(--tint2) 0) border-box;border:1px solid var(--bd)}
.review .gauge::after{content:"";position:absolute;left:var(--mark);inset-block:-4px;border-left:2px solid var(--edge)}
@media(max-width:1100px){.review{display:flex;flex-direction:column;gap:20px}.review .attempt{margin:0}}
@container(max-width:720px){
  .review .panes{flex-direction:column}
  .review .compared{padding:16px 12px}
  .review .compared>p{margin:0 0 12px}
  .review .ways{grid-template-columns:minmax(0,1fr) minmax(0,1fr);gap:0 12px;align-items:stretch}
  .review .trip{display:grid;grid-row:span 8;grid-template-rows:subgrid;justify-items:center;text-align:center;overflow-wrap:anywhere}
  .review .trip>b{margin-bottom:8px}
  .review .trip .pill{padding-inline:8px}
  .review .trip .pill .icon{display:none}
  .review .trip .card{white-space:normal}
  .review .trip .wire{min-width:0;width:0;min-height:16px;height:auto;border-top:0;border-left:1.5px solid var(--k,var(--edge))}
  .review .trip .wire.dashed{min-height:40px;border-left:1.5px dashed var(--quiet)}
  .review .outcome{padding:8px 0 0}
  .review .next-steps{display:contents;white-space:normal}
  .review .next-steps>*{display:flex;justify-content:center;width:100%;margin:10px 0 0}
  .review .next-steps>:first-child{position:sticky;bottom:12px;margin-top:20px}
  .review .next-steps>.grow{display:none}
}
`);

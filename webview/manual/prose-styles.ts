// The styles of a page's text: headings, links, code, tables and pictures.
import { addStyles } from '../theme/styles.ts';

addStyles(`
.prose{font-size:15.5px;line-height:26px;--key:#8cc8ff;--string:#9fd99a;--literal:#f2b880;--keyword:#d2a8ff}
[data-vscode-theme-kind$=light] .prose{--key:#0550ae;--string:#116329;--literal:#953800;--keyword:#7237cf}
.prose :is(p,ul,ol,blockquote,.block,.table){margin:16px 0 0}
.prose p:empty{display:none}
.prose .part-name{margin:0 0 2px;color:var(--acct);font-size:13px;font-weight:600;line-height:20px}
.prose h2{margin-top:44px;padding-top:24px;border-top:1px solid var(--line);font-size:22px;line-height:30px;letter-spacing:-.3px;scroll-margin-top:-25px}
.prose :is(h3,h4){margin:32px 0 0;font-size:17px}
.prose :is(h2,h3,h4) a::after{margin-left:8px;color:var(--acct);font-weight:400;opacity:0;content:"#"/""}
.prose :is(h2,h3,h4) a:is(:hover,:focus-visible)::after{opacity:1}
.prose :is(p,li,td,th) a{color:var(--acct);text-decoration:underline;text-decoration-color:color-mix(in srgb,currentColor 40%,transparent);text-underline-offset:3px}
.prose :is(p,li,td,th) a:hover{text-decoration-color:currentColor}
.prose .external::after{margin-left:2px;font-size:.8em;content:"↗"/""}
.prose :is(ul,ol){padding-left:24px}
.prose ul{list-style:disc}
.prose li,.prose li>:is(ul,ol){margin-top:6px}
.prose li::marker{color:var(--mute)}
.prose blockquote{padding:0 16px;border-left:3px solid var(--acct);background:none}
.prose :not(pre)>code{padding:2px 5px;border-radius:5px;background:var(--tint2);-webkit-box-decoration-break:clone;box-decoration-break:clone}
.prose :not(pre,a)>code{color:var(--hi)}
.unbroken{white-space:nowrap}

.block{position:relative}
.block pre{margin:0;padding:14px 18px;overflow:auto;border:1px solid var(--line);border-radius:10px;font-size:15px;line-height:21px;
  background:linear-gradient(var(--tint),var(--tint)) right/24px 100% no-repeat local,linear-gradient(90deg,#0000,var(--outline)) right/20px 100% no-repeat var(--tint)}
.block code{display:block;width:max-content;line-height:inherit}
@media(min-width:600px){.wraps code{width:auto;white-space:pre-wrap;overflow-wrap:anywhere}}
.copy{position:absolute;top:8px;right:8px;padding:0 10px;border:1px solid var(--outline);border-radius:6px;background:var(--bg);font-size:12px;opacity:0}
.block:hover .copy,.copy:focus-visible{opacity:1}
@media(hover:none){.copy{top:-13px;opacity:1}.block:has(.copy){margin-top:24px}}
.hljs-comment,.hljs-meta{color:var(--mute)}
.hljs-meta.prompt_{-webkit-user-select:none;user-select:none}
.hljs-attr,.hljs-title{color:var(--key)}
.hljs-string,.hljs-regexp{color:var(--string)}
.hljs-number,.hljs-literal,.hljs-variable,.hljs-template-variable{color:var(--literal)}
[data-language=js] .hljs-keyword,[data-language=ts] .hljs-keyword{color:var(--keyword)}
[data-sign="✓"]{color:var(--ok)}[data-sign="✗"]{color:var(--bad)}[data-sign="≈"]{color:var(--literal)}
.language-bash{color:var(--hi);font-weight:600}

.table{overflow:auto;border:1px solid var(--line);border-radius:10px;font-size:14px;line-height:22px}
.table table{width:100%;border-collapse:collapse}
.table :is(th,td){padding:9px 14px;text-align:left;vertical-align:top}
.table.is-wide :is(th,td){padding-inline:11px}
.table thead{background:var(--tint);color:var(--hi);font-size:13px}
.table th{font-weight:600}
.table tbody tr{border-top:1px solid var(--line);scroll-margin-top:96px}
.table:not(.is-wide) td:first-child{min-width:150px}
.table :not(pre)>code{padding:1px 4px}
.table code:not(.unbroken){overflow-wrap:anywhere}
.table td:has(code:not(.unbroken)){min-width:200px}
tr:is(.is-target,.is-found){background:var(--acc0);box-shadow:inset 3px 0 var(--acct)}
:is(p,li).is-found{border-radius:2px;background:var(--acc0);box-shadow:0 0 0 6px var(--acc0),0 0 0 7px var(--ring)}
.block pre.is-found{border-color:var(--acct)}

.picture{display:block;max-width:100%;margin:20px 0;background:var(--tint);box-shadow:0 0 0 1px var(--line);cursor:zoom-in}
.picture img{display:block;max-width:100%;max-height:none;height:auto}
.picture img:not([src]){opacity:0}

@media(max-width:599px){
  .prose h2{margin-top:32px;font-size:20px;line-height:28px}
  .block pre{padding:12px 14px;font-size:14px}
  .table :is(table,tbody,tr,td){display:block}
  .table thead{display:none}
  .table tbody tr{padding:10px 14px}
  .table tbody tr:first-child{border-top:0}
  .prose .table.table td{min-width:0;padding:2px 0}
  .table td:empty{display:none}
  .table td:first-child{color:var(--hi);font-weight:600}
  .table.is-wide td:not(:first-child,[data-column=""])::before{color:var(--mute);font-style:italic;content:attr(data-column) ": "}}
`);

// The look that the tracks of the history and of a stretch of time share: a rail, dots with labels below them, and a
// handle.
import { addStyles } from '../theme/styles.ts';

addStyles(`
kl-history,kl-time-track{display:flex;align-items:center}
.history{flex:1;position:relative;height:34px;touch-action:none;user-select:none}
.rail{position:absolute;inset:0;cursor:ew-resize;border-radius:4px;outline-offset:-1px}
.rail::before,.rail::after{content:"";position:absolute;left:var(--from,0)}
.history.has-future .rail::before{right:var(--rest,0);top:9px;border-top:2px dotted var(--quiet)}
.rail::after{width:calc(var(--now) - var(--from,0px));top:9px;height:2px;border-radius:1px;background:linear-gradient(90deg,var(--kl-lit) calc(var(--at) - var(--from,0px)),var(--quiet) 0)}
.handle{position:absolute;left:calc(var(--at) - 2.5px);top:2px;width:5px;height:16px;border-radius:3px;background:var(--kl-strong);pointer-events:none}
.history .mark{--dot:var(--kl-lit);position:absolute;top:0;height:34px;padding-top:17px;border-radius:4px;font-size:11px;line-height:15px;text-align:center;color:var(--kl-job);outline-offset:-1px}
.history .mark::after{content:"";position:absolute;left:calc(50% - 5px);top:5px;width:10px;height:10px;box-sizing:border-box;border-radius:7px;background:var(--dot)}
.history button.mark:hover{color:var(--kl-strong)}
.history button.mark:hover::after{scale:1.3}
.history span.mark,.moment-name{pointer-events:none}
.moment-name{position:absolute;top:17px;font-size:11px;line-height:15px;color:var(--kl-job)}
.history .start{--dot:var(--kl-edge)}
.history .mark:is(.fault,.failure)::after{left:calc(50% - 7px);top:3px;width:14px;height:14px;
 background:linear-gradient(45deg,transparent 41%,var(--bg) 0 59%,transparent 0) 50%/7px 7px no-repeat,linear-gradient(-45deg,transparent 41%,var(--bg) 0 59%,transparent 0) 50%/7px 7px no-repeat,var(--bad)}
.history .own::after{border-radius:2px;background:var(--kl-job)}
.history .bookmark::after{border-radius:1px;rotate:45deg;background:var(--past)}
.history .warning{--dot:var(--warn)}
.history .due::after{background:var(--bg);border:1.5px solid var(--warn)}
`);

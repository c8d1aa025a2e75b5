// Every row of CodeLenses above a manifest, a chart or an overlay passes here, and loses what a drill, an exam or an
// open question hides.
import type { App } from '../../app.ts';
import { type Action, type Row, withoutEffects } from './lens-row.ts';

export function shownRow(app: App, whole: Row): Row {
  return app.secrecy.shown('effectsOfApply', whole) ?? withoutRefused(app, withoutEffects(whole));
}

function withoutRefused({ secrecy, commands }: App, row: Row): Row {
  const refused = new Set(commands.filter((each) => secrecy.whyRefused(each) !== undefined).map(({ id }) => id));
  const isOffered = ({ command }: Action): boolean => !refused.has(command);
  return {
    ...row,
    suggested: row.suggested && isOffered(row.suggested) ? row.suggested : undefined,
    requests: row.requests?.filter(isOffered) ?? [],
    menu: row.menu.filter(isOffered),
  };
}

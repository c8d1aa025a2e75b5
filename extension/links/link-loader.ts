// Notes the user's commands for a later link, and loads the support for links on first use.
import type { App } from '../app.ts';
import type { LinkSupport, Work } from './link-support.ts';
import { loadLinks } from './load-links.ts';

const MAX_COMMANDS = 500;
/** A line with a loop reports its paths in several parts. */
const MAX_PATH_REPORTS = 5000;

export function createLinkLoader(app: App): () => LinkSupport {
  const { lab, terminals, sentManifests, extension, activities } = app;
  const work: Work = { commands: [], paths: [] };
  const ofRunningLines = new WeakSet<Work['paths'][number]>();
  const note = (line: string, file?: Work['commands'][number]['file']): void => {
    if (line.trim() !== '')
      work.commands = [...work.commands, { line, file, timeUs: lab.state?.timeUs ?? 0 }].slice(-MAX_COMMANDS);
  };
  extension.subscriptions.push(
    terminals.onLine(({ line }) => {
      note(line);
      // A program reports its paths before it writes. A rewind that takes the line back must take them back, too.
      work.paths = work.paths.map((used) =>
        ofRunningLines.has(used) ? { ...used, timeUs: lab.state?.timeUs ?? 0 } : used,
      );
    }),
    terminals.onPaths((used) => {
      const report = { ...used, timeUs: lab.state?.timeUs ?? 0 };
      ofRunningLines.add(report);
      work.paths = [...work.paths, report].slice(-MAX_PATH_REPORTS);
    }),
    sentManifests.event(({ verb, source, uri, command }) => note(command ?? `kubectl ${verb} -f ${source}`, uri)),
    lab.onState((state) => {
      // A rewind takes the later commands back, and a new cluster has none.
      const nowUs = state?.timeUs ?? -1;
      if (nowUs < (work.commands.at(-1)?.timeUs ?? 0))
        work.commands = work.commands.filter(({ timeUs }) => timeUs <= nowUs);
      if (nowUs < (work.paths.at(-1)?.timeUs ?? 0)) work.paths = work.paths.filter(({ timeUs }) => timeUs <= nowUs);
    }),
  );
  let links: LinkSupport | undefined;
  const load = (): LinkSupport => (links ??= new (loadLinks())(app, work));
  // After a reload, the status bar must offer the way back.
  if (activities.linkFolder !== undefined) load();
  return load;
}

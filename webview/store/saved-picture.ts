// Draws what the view shows as SVG files: one for each picture on screen.
import type { boxFile } from '../../lab-cluster/pictures/inside/box-file.ts';
import type { SavedPicture } from '../protocol.ts';
import { shownApplication } from './application.ts';
import { editedFile } from './basis.ts';
import { draftDiagram } from './draft-diagram.ts';
import { hasCluster, showsDraft } from './draft.ts';
import { foldedNamespaces } from './drawing-choices.ts';
import type { HostLink } from './host-link.ts';
import { shownTab } from './tabs.ts';
import type { ViewState } from './view-state.ts';
import { shownRequest } from './shown-request.ts';
import type { requestFile } from '../../lab-cluster/pictures/request/request-file.ts';
import type { whatIfFile } from '../../lab-cluster/pictures/inside/what-if/what-if-file.ts';
import { levelOf, shownComparison } from './levels.ts';

export interface BoxPainter {
  readonly boxFile: typeof boxFile;
  readonly whatIfFile: typeof whatIfFile;
  readonly requestFile: typeof requestFile;
}

export async function savedPicture(
  view: ViewState,
  host: HostLink,
  loadPainter: () => Promise<BoxPainter>,
): Promise<readonly SavedPicture[]> {
  const { goal, drawing } = view;
  const draft = showsDraft(view) ? view.draft : undefined;
  if (draft === undefined && view.lab?.phase !== 'running')
    throw new Error('There is no picture to save. Start a cluster, or preview a file.');
  const opened = levelOf(view, 'box');
  const trial = levelOf(view, 'trial');
  if (trial !== undefined && editedFile(trial.question, view.triedFiles) !== undefined)
    throw new Error('This What if is out of date. Try it again, and then save its picture.');
  const comparison = shownComparison(view);
  if (comparison !== undefined) return [{ kind: 'inside', svg: (await loadPainter()).whatIfFile(comparison) }];
  if (opened?.box !== undefined && opened.isMissing)
    throw new Error(`The cluster has no record of ${opened.box.title} at this moment.`);
  const box =
    opened &&
    (opened.box ??
      (await host.call('box', { address: opened.address, ...(goal.at === 'past' && { timeUs: goal.timeUs }) })));
  if (box) return [{ kind: 'inside', svg: (await loadPainter()).boxFile(box, opened?.selected) }];
  const request = shownRequest(view);
  const isSequence = view.showsSequence && !view.textView && !view.isExplained;
  if (request && !isSequence)
    return [{ kind: 'request', svg: (await loadPainter()).requestFile(request.path, request.place) }];
  if ((request || shownTab(view) === 'cluster') && view.hasPicture)
    return (await import('../sequence/shown-diagrams.ts')).shownDiagrams(view.picture);
  const { diagram: own, traffic } =
    draft !== undefined && !hasCluster(view)
      ? { diagram: draft.diagram, traffic: {} }
      : (shownApplication(view) ?? (await host.call('application', goal.at === 'past' ? { timeUs: goal.timeUs } : {})));
  const diagram = (draft && hasCluster(view) ? draftDiagram(view) : undefined) ?? own;
  const { svgFile } = await import('../../lab-cluster/pictures/svg-file.ts');
  const svg = svgFile(diagram, {
    traffic,
    folded: foldedNamespaces(diagram, drawing.toggled),
    ...(draft !== undefined && !hasCluster(view) && { title: draft.title }),
    ...(drawing.level !== 'fit' && { level: drawing.level }),
    ...(diagram.cards.some(({ key }) => key === drawing.focus) && { focus: drawing.focus }),
  });
  return [{ kind: 'application', svg }];
}

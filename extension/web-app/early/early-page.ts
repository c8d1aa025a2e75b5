// Shows the header and Home from the saved progress alone. The extension and the cluster's worker load behind them.
import '../theme/base.css';
import { hexOf } from '../../../lab-cluster/base/text/byte-text.ts';
import { courseIndexOf, type CourseLists } from '../../../lab-cluster/features/paths/course-index.ts';
import type { CourseIndex } from '../../../lab-cluster/features/paths/course-types.ts';
import type { LeftCluster, ToHome } from '../../../webview/home/protocol.ts';
import { leftClusterKey } from '../../home/left-cluster.ts';
import { savedLearner } from '../../home/saved-learner.ts';
import { pageHtml } from '../../window/page-html.ts';
import { isEmbedded } from '../embed/embedded.ts';
import { shippedFiles, shippedText } from '../files/shipped-files.ts';
import { openStorage } from '../storage/page-storage.ts';
import { Themes } from '../theme/themes.ts';
import { isOfHome, readAddress } from './address.ts';
import { startFirstWorker } from './first-worker.ts';
import { Header } from './header.ts';
import { HomeView } from './home-view.ts';

export type EarlyPage = Awaited<ReturnType<typeof startEarly>>;
type Run = (command: string, ...args: unknown[]) => void;

export async function startEarly() {
  const [course, script] = await Promise.all([readCourse(), shippedText('dist/webview/home.js')]);
  const storage = await openStorage(isEmbedded() ? 'memory' : 'browser', course.steps[0]?.recordId ?? '');
  const { store, globalState, workspaceState } = storage;
  const themes = new Themes(storage.settings);
  let waiting: Parameters<Run> | undefined;
  let run: Run = (...call) => {
    waiting = call;
    header.update({ isBusy: true });
  };
  const header = new Header({ run: (...call) => run(...call), themes, isEmbedded: isEmbedded() });
  header.update({ problem: store.problem });
  store.onDidChangeProblem(() => header.update({ problem: store.problem }));
  const html = pageHtml({
    title: 'Home',
    nonce: hexOf(crypto.getRandomValues(new Uint8Array(16))),
    cspSource: 'data:',
    script,
  });
  const hasUnreadWork = (): boolean =>
    store.unreadableKeys.length > 0 || (!store.isConnected && !['blocked', undefined].includes(store.problem?.type));
  const savedState = (): ToHome => ({
    course,
    hasUnreadWork: hasUnreadWork(),
    memory: savedLearner(globalState, workspaceState),
    leftCluster: workspaceState.get<LeftCluster>(leftClusterKey) ?? null,
  });
  const home = new HomeView(html, header, themes, savedState);
  store.onDidChangeProblem(() => home.post({ hasUnreadWork: hasUnreadWork() }));
  document.body.append(header.element, home.element);
  const follow = (): void => {
    header.update({ isBusy: !isOfHome(readAddress()) });
    if (!isOfHome(readAddress()) || isEmbedded()) return;
    home.show(readAddress());
    document.getElementById('loading')?.remove();
  };
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'F1') return;
    event.preventDefault();
    run('kubelab.page.showCommands');
  };
  addEventListener('hashchange', follow);
  addEventListener('keydown', press);
  follow();
  // The large packs wait until now, because on a slow network they would delay Home.
  const startWorker = startFirstWorker({ keepsClusters: storage.isSaved });
  shippedFiles().preload();
  /** From now on, the main program follows the address, takes F1 and runs the header's commands. */
  const handOver = (runCommand: Run): void => {
    removeEventListener('hashchange', follow);
    removeEventListener('keydown', press);
    run = runCommand;
    if (waiting !== undefined) run(...waiting);
  };
  return { course, storage, themes, header, home, startWorker, handOver };
}

async function readCourse(): Promise<CourseIndex> {
  const read = async (name: string): Promise<unknown> => JSON.parse(await shippedText(`dist/extension/${name}.json`));
  const [entries, tasks, paths] = await Promise.all(['course', 'exam-tasks', 'paths'].map(read));
  return courseIndexOf({ entries, tasks, paths } as CourseLists);
}

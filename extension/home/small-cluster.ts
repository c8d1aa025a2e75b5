// Answers Home's requests for frames of its small cluster. While Home is hidden, a request waits, so nothing runs.
import type { FrameRequest, FromHome, ToHome } from '../../webview/home/protocol.ts';
import { isHomePage, readRoute } from '../../webview/home/routes.ts';
import { textOf } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';

interface HomePanel {
  readonly isVisible: boolean;
  onMessage(listener: (message: FromHome) => void): unknown;
  onVisibility(listener: () => void): unknown;
  post(changes: ToHome): void;
}

/** A step that starts takes the worker. Until it covers Home, a second worker would only slow it down. */
const startMs = 15_000;

export function serveSmallCluster(
  panel: HomePanel,
  lab: Pick<LabClient, 'smallClusterFrame'>,
  log: (line: string) => void,
): void {
  let waiting: FrameRequest | undefined;
  let starting: ReturnType<typeof setTimeout> | undefined;
  const answer = (): void => {
    if (waiting === undefined || starting !== undefined || !panel.isVisible) return;
    lab.smallClusterFrame(waiting).then(
      (smallCluster) => panel.post({ smallCluster }),
      (error: unknown) => {
        log(`The small cluster of Home stopped: ${textOf(error)}`);
        panel.post({ smallCluster: { problem: textOf(error) } });
      },
    );
    waiting = undefined;
  };
  const resume = (): void => {
    clearTimeout(starting);
    starting = undefined;
    answer();
  };
  panel.onVisibility(() => (panel.isVisible ? answer() : resume()));
  panel.onMessage((message) => {
    const route = message.type === 'open' ? readRoute(message.route) : undefined;
    if (route !== undefined && !isHomePage(route)) starting ??= setTimeout(resume, startMs);
    if (message.type === 'smallCluster') waiting = message.request;
    answer();
  });
}

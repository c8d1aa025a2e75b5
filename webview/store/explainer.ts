// Asks the cluster to explain the subject, again when a live object may have changed, and ignores answers about an
// earlier subject.
import type { Explanation } from '../../lab-cluster/index.ts';
import type { HostLink } from './host-link.ts';
import { questionOf, subjectKey } from './subject.ts';
import type { ViewStore } from './view-store.ts';

/** An object that changes often is explained once in this time. */
const pauseMs = 1000;

export function createExplainer(store: ViewStore, host: HostLink) {
  let asked = '';
  let askedKey: string | undefined;
  let askedMs = Number.NEGATIVE_INFINITY;
  let timer: ReturnType<typeof setTimeout> | undefined;

  /** Changes when the subject changes, or when the same subject needs a newer explanation. */
  function wanted(): string {
    const question = questionOf(store.state);
    const isLiveObject = question?.object !== undefined && question.timeUs === undefined;
    const { revision, etcd, etcdStatus } = store.state.picture;
    // The members of etcd also change without a new revision.
    const members = question?.object?.startsWith('etcd') === true ? JSON.stringify([etcd, etcdStatus]) : '';
    return `${subjectKey(store.state)} ${JSON.stringify(question ?? '')} ${isLiveObject ? `${revision} ${members}` : ''}`;
  }

  function ask(): void {
    const request = wanted();
    const key = subjectKey(store.state);
    const question = questionOf(store.state);
    const settle = (explanation: Explanation | undefined): void => {
      if (asked === request) {
        store.dispatch({ do: 'explained', key, explanation });
      }
    };
    asked = request;
    askedKey = key;
    askedMs = performance.now();
    if (question === undefined) {
      return settle(undefined);
    }
    host
      .call('explain', question)
      .then(settle)
      .catch(() => settle(undefined));
  }

  function refresh(): void {
    const { state } = store;
    if (wanted() === asked || state.lab?.phase !== 'running') {
      return;
    }
    const waitMs = askedKey === subjectKey(state) ? askedMs + pauseMs - performance.now() : 0;
    if (waitMs <= 0) {
      return ask();
    }
    timer ??= setTimeout(() => {
      timer = undefined;
      refresh();
    }, waitMs);
  }

  return {
    /** Asks if the subject needs another explanation than before. */
    refresh,
    /** Takes an explanation that the extension sent together with the subject. */
    give(explanation: Explanation): void {
      asked = wanted();
      askedKey = subjectKey(store.state);
      store.dispatch({ do: 'explained', key: askedKey, explanation });
    },
  };
}

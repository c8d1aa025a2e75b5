// Replaces the extension on the development page: answers requests, and sends the pictures of a scene.
import type { ClusterPicture, Explanation } from '../../lab-cluster/index.ts';
import type { Cursor, LabMethods, LabState } from '../../lab-cluster/host/protocol.ts';
import type { LabCall } from '../extension-api.ts';
import type { ToView } from '../protocol.ts';
import type { FakeExtension } from './fake-extension.ts';
import { nothing } from './rows.ts';
import type { Scene } from './scene.ts';

const noApplication = {
  diagram: { source: 'cluster', cards: [], lines: [], problems: [], namespaces: [] },
  traffic: {},
} as const;

export function createFakeEditor(scene: Scene): FakeExtension {
  let lab: LabState | null = scene.lab;
  const { diagram, traffic } = scene.application ?? noApplication;
  const send = (message: ToView) => queueMicrotask(() => dispatchEvent(new MessageEvent('message', { data: message })));

  function change(part: Partial<LabState>): LabState | null {
    lab = lab === null ? null : { ...lab, ...part };
    send({ type: 'state', state: lab });
    return lab;
  }

  function answer(message: LabCall): unknown {
    const params = message.params as { readonly [name: string]: string | number | boolean | object | undefined };
    switch (message.method) {
      case 'follow': {
        const cursor = (params['cursor'] as Cursor | undefined) ?? { at: 'live' };
        const picture = params['on'] === true ? pictureAt(scene, cursor) : undefined;
        if (picture !== undefined) send({ type: 'picture', delta: { ...picture, reset: true }, cursor });
        return null;
      }
      case 'episodes':
        return scene.episode === undefined
          ? []
          : [{ root: scene.episode.root, title: scene.episode.title, startUs: scene.episode.startUs }];
      case 'episode':
        return scene.episode;
      case 'timeline':
        return { ...scene.timeline, traceHash: '' };
      case 'actions':
      case 'requests':
      case 'flows':
      case 'activity':
        return [];
      case 'box':
        return undefined;
      case 'flow':
        return scene.flow;
      case 'etcdKeys':
        return { rows: [], more: 0 };
      case 'explain':
        return explanationOf(scene, message.params as LabMethods['explain']['params']);
      case 'followApplication':
        if (params['on'] === true)
          send({ type: 'application', delta: diagram, traffic, cursor: params['cursor'] as Cursor });
        return null;
      case 'application':
        return { diagram, traffic };
      case 'packet':
        return scene.walk;
      case 'pause':
        return change({ paused: true });
      case 'resume':
        return change({ paused: false });
      case 'speed':
        return change({ speed: params['speed'] as LabState['speed'] });
      default:
        return lab;
    }
  }

  return {
    send,
    start: () => send({ type: 'state', state: lab }),
    api: { call: (call) => Promise.resolve(answer(call)) },
  };
}

function pictureAt(scene: Scene, cursor: Cursor): ClusterPicture | undefined {
  return cursor.at === 'live'
    ? scene.live
    : (scene.pasts.filter((past) => past.timeUs <= cursor.timeUs).at(-1)?.picture ?? scene.live);
}

function explanationOf({ explanations }: Scene, { span, object }: LabMethods['explain']['params']): Explanation {
  const key = span === undefined ? `object ${object ?? ''}` : `span ${span}`;
  return explanations[key] ?? { ...nothing, saw: 'Nothing recorded of this in the scene.' };
}

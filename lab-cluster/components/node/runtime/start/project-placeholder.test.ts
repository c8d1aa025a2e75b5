// Tests where the placeholder of a project's image listens, and which commands of a pod it replaces.
import { expect, test } from 'vitest';
import type { ProjectImage } from '../../images/image-definition.ts';
import { unlistedImage } from '../../images/unlisted-image.ts';
import type { ContainerConfig } from '../cri.ts';
import { projectPlaceholder } from './project-placeholder.ts';

const IMAGE = { ...unlistedImage('me/a'), lacks: { bash: '' } };
const PROJECT = {
  name: '',
  dockerfile: '',
  runs: 'placeholder',
  command: [],
  ports: [11],
  otherPorts: [22],
  hasFixedPorts: true,
} as const;
const STREAMS = { tty: false, stdin: false, stdinOnce: false };
const EMPTY = {
  name: '',
  image: '',
  attempt: 0,
  command: [],
  args: [],
  env: [],
  mounts: [],
  cpuShares: 2,
  runsToEnd: false,
};

test.each<[Partial<ProjectImage>, Partial<ContainerConfig>, number[] | undefined]>([
  [{}, {}, [11]],
  [{}, { ports: [22] }, [22]],
  [{}, { ports: [11, 33] }, [11, 33]],
  [{}, { env: [{ name: 'PORT', value: '33' }] }, [33]],
  [
    {},
    {
      env: [
        { name: 'A_SERVICE_PORT', value: '33' },
        { name: 'A_PORT', value: 'tcp://a:33' },
      ],
    },
    [11],
  ],
  [{}, { ports: [], env: [{ name: 'API_PORT', value: '44' }] }, [11, 44]],
  [{}, { ports: [], env: [{ name: 'RETRIES', value: '44' }] }, [11]],
  [{}, { ports: [11], probedPorts: [44] }, [11]],
  [{}, { hasOwnNetwork: false }, [33]],
  [{}, { hasOwnNetwork: false, ports: [] }, [11]],
  [{ hasFixedPorts: false }, {}, [33]],
  [{ hasFixedPorts: false }, { ports: [] }, [11]],
  [{ ports: [11, 44] }, { ports: [11] }, [11, 44]],
  [{ ports: [] }, {}, [33]],
  [{ ports: [] }, { ports: [] }, [22, 80, 3000, 5000, 8000, 8080]],
  [{ command: ['a', '--port=44'] }, {}, [11, 44]],
  [{ runs: 'unbuilt' }, {}, undefined],
  [{}, { command: ['sh', '-c', 'npm start'] }, [33]],
  [{}, { command: ['/bin/bash', '-c', 'npm start'] }, undefined],
  [{}, { command: ['sleep', '1'] }, undefined],
])('for %j and %j, it listens on %j', (project, config, expected) => {
  const image = { ...IMAGE, project: { ...PROJECT, ...project } };
  const entry = projectPlaceholder(image, image.project, {
    ...EMPTY,
    ...STREAMS,
    ports: [33],
    hasOwnNetwork: true,
    ...config,
  });
  expect(entry?.program?.ports).toEqual(expected);
});

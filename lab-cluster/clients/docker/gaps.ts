// What to do instead of common commands and flags that this docker lacks. For all others, the error lists what it has.
import type { Gap } from '../../base/text/commands/gaps.ts';

export const engineGaps: readonly Gap[] = [
  {
    commands: ['compose', 'stack', 'service', 'swarm'],
    advice: 'start each container with "run", or describe them as Deployments and Services for kubectl',
  },
  { commands: ['network'], advice: 'publish a port with "run -p", or connect pods through a Service' },
  { commands: ['volume'], advice: 'put the files into the image with COPY, or give a pod a volume' },
  {
    commands: ['create', 'start', 'restart', 'container create', 'container start', 'container restart'],
    advice: 'remove the old container with "rm -f", and start a new one with "run"',
  },
  { commands: ['kill', 'container kill'], advice: 'use "stop" or "rm -f"' },
  { commands: ['attach', 'container attach'], advice: 'use "logs" or "exec -it"' },
  { commands: ['cp', 'container cp'], advice: 'use "exec CONTAINER cat FILE > FILE"' },
  { commands: ['commit', 'container commit'], advice: 'write the changes into a Dockerfile, and use "build"' },
  { commands: ['port', 'container port'], advice: '"ps" shows the published ports' },
  {
    commands: ['system', 'container prune', 'image prune'],
    advice: 'list containers and images with "ps -a" and "images", and remove them with "rm" and "rmi"',
  },
  {
    commands: ['run', 'container run'],
    flags: '--volume -v --mount --volumes-from',
    advice: 'put the files into the image with COPY, or give a pod a volume',
  },
  {
    commands: ['run', 'container run'],
    flags: '--network --net --link',
    advice: 'publish a port with -p, or connect pods through a Service',
  },
];

// Checks the picture of a path without a browser, in several rooms and with each connection open.
import { auditBox } from '../inside/kit/testing.ts';
import type { Measure } from '../layout-types.ts';
import { tableMeasure } from '../table-measure.ts';
import { chosenPod, decidingPlace } from './connections.ts';
import { paintRequest } from './paint-request.ts';
import type { PathPlace, RequestPath } from './request-types.ts';

export interface PathAudit {
  /** One sentence for each fault. */
  readonly faults: readonly string[];
  /** The pods at which a solid line ends, also if their port is closed. */
  readonly receivers: readonly string[];
  /** Absent unless the picture has its one cross on the part for that place. */
  readonly cross?: PathPlace | undefined;
}

const WIDENING = { regular: 1.06, strong: 1.16, mono: 1 };
const widths = {
  regular: new Map<string, number>(),
  strong: new Map<string, number>(),
  mono: new Map<string, number>(),
};

/** As wide as DejaVu Sans. */
export const wideMeasure: Measure = (text, size, face) => {
  if (!widths[face].has(text)) widths[face].set(text, tableMeasure(text, WIDENING[face], face));
  return size * (widths[face].get(text) ?? 0);
};

/** What windows of 500 × 400, 510 × 660, 800 × 440 and 1366 × 768 leave for the picture. */
const ROOMS = [
  { width: 500, height: 270 },
  { width: 510, height: 460 },
  { width: 800, height: 310 },
  { width: 1366, height: 570 },
];

export function auditPath(path: RequestPath, morePlaces: readonly PathPlace[] = []): PathAudit {
  const faults: string[] = [];
  const receivers = new Set<string>();
  const deciding = decidingPlace(path);
  const others = [...path.calls.keys()].filter((call) => call !== deciding.call).map((call): PathPlace => ({ call }));
  let isCrossRight = path.failure !== undefined;
  for (const room of ROOMS) {
    for (const place of [deciding, ...others, ...morePlaces]) {
      const painted = paintRequest(path, place, { ...room, measure: wideMeasure });
      const found = [...auditBox(painted)];
      if (painted.crosses.length > (path.failure ? 1 : 0))
        found.push(`it has the crosses ${painted.crosses.join(', ')}`);
      if (place === deciding && path.failure !== undefined) {
        const { label } = path.failure.cause;
        isCrossRight &&= partsAt(path, place).includes(painted.crosses[0] ?? '');
        if (!painted.texts.some(({ text }) => text === label)) found.push(`"${label}" is cut or missing`);
      }
      for (const pod of painted.receivers) receivers.add(pod);
      faults.push(...found.map((fault) => `${room.width} × ${room.height}, call ${place.call}: ${fault}`));
    }
  }
  return { faults, receivers: [...receivers], cross: isCrossRight ? deciding : undefined };
}

/** The ids of the parts that can stand for a place. */
function partsAt({ calls }: RequestPath, { call, station = 'server' }: PathPlace): readonly string[] {
  const isAtReceiver =
    ['port', 'server', 'answer'].includes(station) || (station === 'route' && calls[call]?.route === undefined);
  const part = isAtReceiver ? (chosenPod(calls[call])?.object ?? 'host') : station;
  return [station === 'lookup' ? 'tries' : `${part} ${call}`, `end ${call}`];
}

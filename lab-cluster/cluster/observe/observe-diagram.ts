// Makes the diagram of the cluster, now or at an instant. Its links and problems cost much more than the states of its
// pods, so a caller can renew the two apart.
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Application } from '../../manifests/application/application.ts';
import { diagramOf, type Observed } from '../../manifests/application/diagram/diagram.ts';
import { wiringOf } from '../../manifests/application/diagram/wiring.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import type { Diagram } from '../../pictures/diagram-types.ts';
import type { Verdicts } from '../../explain/view-model/picture-types.ts';
import {
  podKey,
  runningFacts,
  type RunningWorkload,
  runningWorkloads,
} from '../../explain/view-model/running-workloads.ts';
import type { PictureMaker } from './collect-picture.ts';
import { diagramProblems, type FoundProblems } from './diagram-problems.ts';
import type { LookBook } from './look-book.ts';
import type { WhyParts } from './why-source.ts';
import {
  type BrokenStates,
  blockedCallers,
  brokenStates,
  type judgedWorkloads,
} from '../../explain/view-model/judged-picture.ts';

/** What a drill changes in a diagram. */
interface DiagramDisclosure {
  readonly workloads: typeof judgedWorkloads;
  readonly diagram: (diagram: Diagram) => Diagram;
}

/** The costly part of a diagram. */
export interface DiagramBasis extends FoundProblems, Pick<Observed, 'assumed'> {
  readonly application: Application;
  readonly disclosure: DiagramDisclosure;
  readonly broken: BrokenStates;
  readonly callers: ReadonlySet<string>;
}

export class DiagramObserver {
  readonly #parts: WhyParts;
  readonly #pictures: PictureMaker;
  readonly #disclosure: () => DiagramDisclosure;

  constructor(parts: WhyParts, pictures: PictureMaker, disclosure: () => DiagramDisclosure) {
    this.#parts = parts;
    this.#pictures = pictures;
    this.#disclosure = disclosure;
  }

  get looks(): LookBook {
    return this.#pictures.looks;
  }

  /** `verdicts` are those of the same instant (undefined: now). `earlier` is the last basis of the present. */
  basisAt(timeUs: Micros | undefined, verdicts: Verdicts, earlier?: DiagramBasis): DiagramBasis {
    const parts = this.#parts;
    const application = parts.application.at(timeUs);
    const sketch = wiringOf(application, 'default');
    const found = diagramProblems({ parts, sketch, verdicts, earlier: earlier?.problems ?? [] }, timeUs);
    const broken = brokenStates(verdicts);
    return {
      ...found,
      application,
      broken,
      callers: blockedCallers(verdicts),
      disclosure: this.#disclosure(),
      assumed: new Map(verdicts.assumptions.map(({ object, texts }) => [object, texts])),
    };
  }

  /** The basis may be a little older than the instant. */
  at(timeUs: Micros | undefined, basis: DiagramBasis): Diagram {
    const { application, problems, uncounted, assumed, disclosure } = basis;
    const { store } = this.#parts;
    const running = this.#running(timeUs, basis);
    const slices = grouped(store.listAt<EndpointSlice>('endpointslices', timeUs), ({ metadata }) => [
      `services/${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
    ]);
    const observed: Observed = {
      problems,
      uncounted,
      assumed,
      workload(key, object) {
        return runningFacts(store.objectAt(key, timeUs) ?? object, running(key), application.around);
      },
      endpoints(service, workload) {
        const ready = new Set(slices.get(service)?.flatMap(readyPods));
        return running(workload).pods.flatMap(({ row }) => (ready.has(row.uid) ? [podKey(row)] : []));
      },
    };
    return disclosure.diagram(diagramOf(application, { observed, looks: this.looks.all }));
  }

  #running(
    timeUs: Micros | undefined,
    { application, broken, callers, disclosure }: DiagramBasis,
  ): (key: string) => RunningWorkload {
    const { picture, pods } = this.#pictures.workloadsAt(timeUs);
    return runningWorkloads(
      disclosure.workloads(picture, broken, callers),
      pods,
      wiringOf(application, 'default').hosts,
    );
  }
}

function readyPods({ endpoints }: EndpointSlice): readonly string[] {
  return (endpoints ?? []).flatMap(({ conditions, targetRef }) =>
    conditions?.ready === false ? [] : (targetRef?.uid ?? []),
  );
}

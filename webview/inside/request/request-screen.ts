// The screen of a request: its path or its sequence diagram, and its stations on the track.
import { html } from 'lit';
import type { Flow } from '../../../lab-cluster/pictures/flow-types.ts';
import type { Measure } from '../../../lab-cluster/pictures/layout-types.ts';
import { paintClientOnly, paintRequest } from '../../../lab-cluster/pictures/request/paint-request.ts';
import type { PathPlace, RequestPath } from '../../../lab-cluster/pictures/request/request-types.ts';
import { phrase } from '../../frame/evidence.ts';
import type { Screen } from '../../frame/screen.ts';
import type { Story } from '../../frame/story.ts';
import { memo } from '../../store/memo.ts';
import type { ShownRequest } from '../../store/shown-request.ts';
import { captionOf, pictureOf, selectionOf } from '../../store/subject.ts';
import { storyOf } from '../../stories/caption-story.ts';
import { insideOffer } from '../../subjects/packet.ts';
import { drawingMeasure } from '../../theme/measure.ts';
import { addStyles } from '../../theme/styles.ts';
import {
  explanationOf,
  replayClock,
  replayCrumbs,
  type ScreenContext,
  sequenceDiagram,
  sequenceLevel,
  transportOf,
} from '../../screens/screen-parts.ts';
import '../box-picture.ts';
import { requestText } from '../box-text.ts';
import { requestStory } from './request-story.ts';
import styles from './request-screen.css' with { type: 'text' };

export class RequestScreens {
  readonly #paint = memo(
    (
      path: RequestPath,
      place: PathPlace | undefined,
      measure: Measure,
      ...[width, height, isPlaying]: [number, number, boolean]
    ) => paintRequest(path, place, { width, height, measure, isPlaying }),
  );

  screenOf(context: ScreenContext, request: ShownRequest): Screen {
    const { view, size } = context;
    const { flow, path, step } = request;
    const sequence = sequenceLevel(context);
    const painted = () => this.#paint(path, request.place, drawingMeasure(), size.width, size.height, view.playing);
    const title = path.failure === undefined ? 'How the request was answered' : 'Why the request failed';
    const isSelection = selectionOf(view) !== undefined;
    return {
      clock: replayClock(step.atUs, view.lab),
      transport: transportOf(context),
      trail: [...replayCrumbs(context), ...sequence.crumbs],
      picture: sequence.isShown
        ? sequenceDiagram(view, step.number, size)
        : this.#picture(context, request, painted(), flow.steps),
      story: isSelection ? { ...storyOf(captionOf(view)), isSelection } : this.#story(context, request),
      explanation: isSelection
        ? explanationOf(context, 'Why this happened')
        : explanationOf(context, title, () => stationList(flow)),
      track: { kind: 'steps', flow, current: step.number },
      menu: sequence.menu,
    };
  }

  /** What the client has sent and got, without the path between. */
  clientOnly(context: ScreenContext, request: ShownRequest): Pick<Screen, 'picture' | 'clock'> {
    const painted = paintClientOnly(request.path, { ...context.size, measure: drawingMeasure() });
    const clock = replayClock(request.step.atUs, context.view.lab);
    return { picture: this.#picture(context, request, painted, []), clock };
  }

  #story({ view, conductor }: ScreenContext, { flow, path, step }: ShownRequest): Story {
    const { walk } = pictureOf(view);
    const { fix, fields } = path.failure?.cause ?? {};
    const line = conductor.fieldLines.of(fix?.place ?? fields?.[0].place);
    return requestStory(flow, step, { fromInside: walk && insideOffer(walk, view), line });
  }

  #picture(
    { view, conductor }: ScreenContext,
    { path }: ShownRequest,
    painted: ReturnType<typeof paintRequest>,
    steps: Flow['steps'],
  ) {
    if (view.textView) return requestText(path.title, steps, painted, conductor.boxes);
    return html`<kl-box .boxes=${conductor.boxes} .kind=${'request'} .label=${path.title} .painted=${painted}
      .subject=${painted.crosses[0]} .follow=${conductor.replays.goToPlace}></kl-box>`;
  }
}

function stationList({ steps }: Flow) {
  const items = steps.map(
    ({ number, sentence, isFailed }) =>
      html`<li class=${isFailed ? 'failed' : ''}><i>${number}</i><span>${phrase(sentence)}</span></li>`,
  );
  return html`<section class="section"><ol class="stations">${items}</ol></section>`;
}

addStyles(styles);

// Defines the elements of the cluster view. Its first paint shows only the top bar and the start card, and does not wait for them.
import '../explanation/activity-chart.ts';
import '../architecture/architecture-element.ts';
import '../card/card-element.ts';
import '../elements/request-list.ts';
import '../elements/text-view.ts';
import '../explanation/inspector.ts';
import '../menus/data-flow-tooltip.ts';
import '../menus/object-menu.ts';
import '../sequence/sequence-element.ts';
import '../timeline/timeline-element.ts';
import '../inside/open-button.ts';

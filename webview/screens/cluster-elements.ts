// Defines the elements of the cluster view. Its first paint shows only the header and the card, and does not wait for
// them.
import '../explanation/activity-chart.ts';
import '../architecture/architecture-element.ts';
import '../elements/request-list.ts';
import '../elements/text-view.ts';
import '../frame/explain-panel.ts';
import '../menus/data-flow-tooltip.ts';
import '../menus/object-menu.ts';
import '../sequence/sequence-element.ts';
import '../frame/bar.ts';
import '../inside/open-button.ts';

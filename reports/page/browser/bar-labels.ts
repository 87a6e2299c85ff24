/** In a drawn history that scrolls, the label of a long operation or fault moves along, to stay readable. */

const indentPx = 6;

export function keepLabelsInView(root: ParentNode): void {
  for (const scroll of root.querySelectorAll('.placed-drawing .placed-scroll'))
    scroll.addEventListener('scroll', () => moveLabels(scroll), { passive: true });
}

function moveLabels(scroll: Element): void {
  for (const mark of scroll.querySelectorAll('.bar, .fault')) {
    const shape = mark.querySelector<SVGGraphicsElement>('rect, .fault-span, .bar > path');
    const label = mark.querySelector<SVGTextElement>('.bar > text:not(.beside, .place), .fault > text');
    if (shape === null || label === null) continue;
    const { x, width } = shape.getBBox();
    const own = label.getBBox();
    const wanted = Math.min(scroll.scrollLeft + indentPx, x + width - own.width - indentPx);
    label.setAttribute('transform', `translate(${Math.max(0, wanted - own.x)})`);
  }
}

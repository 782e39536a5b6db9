// Rows of the timeline with their labels. Long lists are split into several canvases, so that only
// the visible ones are drawn.
import type { ComponentChildren } from 'preact';
import { useCallback, useLayoutEffect, useMemo } from 'preact/hooks';
import { roundTimes } from '../time';
import type { Viewer } from '../view';
import { useDrawing } from './drawing';
import type { Pen } from './pen';
import type { Row } from './row';

const rowsOfTile = 24;

/** Draws over rows. `middles` has the y coordinate of each row's centre. */
export type Overlay = (pen: Pen, middles: ReadonlyMap<string, number>) => void;

interface LanesSettings {
  viewer: Viewer;
  title: string;
  rows: readonly Row[];
  overlay?: Overlay;
  children?: ComponentChildren;
}

export function Lanes({ viewer, title, rows, overlay, children }: LanesSettings) {
  const tiles = useMemo(() => {
    // An overlay needs its rows on one canvas.
    const size = overlay ? Math.max(rowsOfTile, Math.min(rows.length, 60)) : rowsOfTile;
    return Array.from({ length: Math.ceil(rows.length / size) }, (_, i) =>
      rows.slice(i * size, (i + 1) * size),
    );
  }, [rows, overlay]);
  if (rows.length === 0) return null;
  return (
    <section class="lanes" aria-label={`Timeline: ${title}`}>
      <h3>{title}</h3>
      {tiles.map((tile, i) => (
        <Tile key={i} viewer={viewer} rows={tile} {...(overlay && i === 0 ? { overlay } : {})} />
      ))}
      {children}
    </section>
  );
}

export function drawGrid(pen: Pen, height: number): void {
  pen.canvas.fillStyle = pen.ink.line;
  pen.canvas.globalAlpha = 0.6;
  for (const t of roundTimes(pen.from, pen.to, pen.width / 90)) {
    pen.canvas.fillRect(Math.round(pen.x(t)), 0, 1, height);
  }
  pen.canvas.globalAlpha = 1;
}

function Tile({ viewer, rows, overlay }: Pick<LanesSettings, 'viewer' | 'rows' | 'overlay'>) {
  const { tops, height } = useMemo(() => {
    let next = 0;
    const places = rows.map((row) => {
      const top = next;
      next += row.height;
      return top;
    });
    return { tops: places, height: next };
  }, [rows]);

  const draw = useCallback(
    (pen: Pen) => {
      drawGrid(pen, height);
      const middles = new Map<string, number>();
      rows.forEach((row, i) => {
        const top = tops[i] ?? 0;
        row.draw(pen, top);
        middles.set(row.key, top + (row.anchor ?? row.height / 2));
      });
      overlay?.(pen, middles);
    },
    [rows, tops, height, overlay],
  );
  const canvas = useDrawing(viewer, height, draw);
  // Preact does not pass unknown function properties on to an element.
  useLayoutEffect(() => {
    const element: LaneCanvas | null = canvas.current;
    if (element) element.rowAt = (y) => rowAt(rows, tops, y);
  }, [canvas, rows, tops]);

  return (
    <div class="tile" style={{ height: `${String(height)}px` }}>
      <ul class="names">
        {rows.map((row, i) => (
          <li
            key={row.key}
            class={row.isPart ? 'part' : ''}
            style={{
              top: `${String(tops[i] ?? 0)}px`,
              height: `${String(row.height)}px`,
            }}
          >
            <Name row={row} />
            {row.scale && (
              <>
                <span class="caption">{row.scale.caption}</span>
                <span class="maximum">{`max ${row.scale.maximum}`}</span>
              </>
            )}
          </li>
        ))}
      </ul>
      <canvas
        ref={canvas}
        class="plot"
        aria-hidden="true"
        style={{ height: `${String(height)}px` }}
        data-rows={rows.length}
      />
    </div>
  );
}

function rowAt(rows: readonly Row[], tops: readonly number[], y: number): Row | undefined {
  return rows.find((row, i) => y >= (tops[i] ?? 0) && y < (tops[i] ?? 0) + row.height);
}

/** A canvas that maps a y coordinate to its row. */
export interface LaneCanvas extends HTMLCanvasElement {
  rowAt?: (y: number) => Row | undefined;
}

function Name({ row }: { row: Row }) {
  // A truncated name keeps its number or short suffix.
  const suffix = row.label.search(/(-\w{1,6}|\[\d+\])$/);
  const end = suffix > 0 ? suffix : row.label.length;
  const words = (
    <>
      <span class="name">{row.label.slice(0, end)}</span>
      <span>{row.label.slice(end)}</span>
      {row.note && <span class="note"> {row.note}</span>}
    </>
  );
  if (!row.choose) return <span title={[row.label, row.note].join(' ').trim()}>{words}</span>;
  return (
    <button type="button" title={row.label} aria-expanded={row.isOpen} onClick={row.choose}>
      {words}
    </button>
  );
}

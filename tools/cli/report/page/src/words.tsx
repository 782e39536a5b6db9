// Renders text without line breaks inside names such as broker-1.

const longestName = 40;

export function Words({ text }: { text: string }) {
  const parts = text.split(/(\S*\w-\w\S*)/);
  return (
    <>
      {parts.map((part, i) =>
        i % 2 === 1 && part.length <= longestName ? (
          <span key={i} class="whole">
            {part}
          </span>
        ) : (
          part
        ),
      )}
    </>
  );
}

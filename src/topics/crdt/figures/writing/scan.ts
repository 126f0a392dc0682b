const SCAN_INTERVAL_MS = 120;
/** Pixels across, enough for a code on a phone’s screen. */
const VIDEO_WIDTH = 640;

/** Shows the camera in `video`, and resolves with the text of the first QR code in view. */
export async function scan(video: HTMLVideoElement, signal: AbortSignal): Promise<string> {
  const [{ default: decode }, stream] = await Promise.all([
    import('qr/decode.js'),
    navigator.mediaDevices.getUserMedia({ video: { width: VIDEO_WIDTH } }),
  ]);
  video.srcObject = stream;
  try {
    await video.play();
    const canvas = new OffscreenCanvas(video.videoWidth, video.videoHeight);
    const context = canvas.getContext('2d', { willReadFrequently: true })!;
    while (!signal.aborted) {
      context.drawImage(video, 0, 0);
      const text = tryDecode(decode, context.getImageData(0, 0, canvas.width, canvas.height));
      if (text) return text;
      await new Promise((resolve) => setTimeout(resolve, SCAN_INTERVAL_MS));
    }
    throw signal.reason;
  } finally {
    for (const track of stream.getTracks()) track.stop();
    video.srcObject = null;
  }
}

/** Most pictures hold no code, or half of one. */
function tryDecode(decode: (image: ImageData) => string, image: ImageData): string | null {
  try {
    return decode(image);
  } catch {
    return null;
  }
}

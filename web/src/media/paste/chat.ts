/** Reads messages that were copied from a chat. WeChat's layouts are undocumented, and differ by platform and version. */

export interface Chat {
  /** The pasted text without the placeholders of pictures. */
  text: string
  /** The text without `names` and times. Used only on request, because `着火了 21:07` looks like `王姐 21:07`. */
  said: string
  /** What seem to be the names of those who wrote, were quoted or were addressed. */
  names: string[]
  /** The number of picture placeholders in the text. */
  pictures: number
  /** Whether the text has a placeholder for a voice message, a video or a file. */
  hasOtherFiles: boolean
}

const DAY = /(?:\d{4}[-/.年])?\d{1,2}[-/.月]\d{1,2}日?/.source
const NEAR_DAY = /昨天|星期./.source
const CLOCK = /(?:[上下]午\s*)?\d{1,2}:\d{2}(?::\d{2})?(?:\s*[AP]M)?/.source
const TIME = String.raw`(?:(?:${DAY}|${NEAR_DAY}),?\s+)?${CLOCK}`
/** A nickname is short, and is not a sentence. */
const NAME = String.raw`[^\n，。！？：]{1,40}?`
/** What stands above each message. One chat has one layout. */
const HEADERS = [
  // The name and the time, on one line or on two.
  new RegExp(String.raw`(?:^|\n)(${NAME})(?:[ \t]+|\n)${TIME}[ \t]*\n`, 'g'),
  // The name with a Western colon, after an empty line.
  new RegExp(String.raw`(?:^|\n\n)(${NAME}):[ \t]*\n`, 'g'),
]
const DAY_RULE = new RegExp(String.raw`^[—-]{3,}\s*${DAY}\s*[—-]{3,}$`, 'gm')
const QUOTATION = new RegExp(String.raw`「(${NAME})[：:]\s*([^」]*)」\n(?:- ){5,}-?`, 'g')
/** WeChat ends a mention with a four-per-em space. */
const MENTION = /@([^@\n\u2005]{1,40})\u2005/g
const PICTURE = /\[(?:图片|圖片|Photo|Image)\]/g
const OTHER_FILE = /\[(?:语音|视频|小视频|文件|聊天记录|Audio|Voice|Video|File|Chat History)\]/

export function readChat(pasted: string): Chat {
  const original = pasted.replace(/\r\n?/g, '\n')
  const names = new Set<string>()
  const dropName = (rest: (said: string) => string) => (_all: string, name: string, said: string) => {
    names.add(name.trim())
    return rest(said)
  }
  const messages = original.replace(DAY_RULE, '').trim()
  const header = HEADERS.find(each => messages.search(each) === 0)
  const said = (
    header
      ? messages.replace(
          header,
          dropName(() => '\n'),
        )
      : original
  )
    .replace(
      QUOTATION,
      dropName(quoted => `「${quoted}」`),
    )
    .replace(
      MENTION,
      dropName(() => ''),
    )
    .replace(PICTURE, '')
  return {
    text: original.replace(PICTURE, ''),
    said: said === original ? original : said.replace(/\s*\n\s*/g, '\n').trim(),
    names: [...names],
    pictures: original.match(PICTURE)?.length ?? 0,
    hasOtherFiles: OTHER_FILE.test(original),
  }
}

/** Draw a street lamp at night. The time makes each file unique: a photo that was used before is refused. */
function lampPicture(isLit: boolean): Promise<File> {
  const canvas = Object.assign(document.createElement('canvas'), { width: 640, height: 480 })
  const context = canvas.getContext('2d')!
  const shapes: [colour: string, outline: string][] = [
    ['#1c2740', 'M0 0h640v480H0z'],
    ['#2c3650', 'M20 120h190v280H20zM470 190h170v210H470z'],
    ['#c9b273', 'M50 160h40v40H50zM140 240h40v40h-40zM560 230h40v40h-40z'],
    ['#3b4048', 'M0 400h640v80H0z'],
    [isLit ? '#f4d35e55' : '#0000', 'M350 110h50l130 330H220z'],
    ['#7d8594', 'M280 420V80h125v20H294v320z'],
    [isLit ? '#ffe98a' : '#444b5a', 'M347 100a28 24 0 0 0 56 0z'],
  ]
  for (const [colour, outline] of shapes) {
    context.fillStyle = colour
    context.fill(new Path2D(outline))
  }
  context.fillStyle = '#fff'
  context.font = '18px sans-serif'
  context.fillText(new Date().toLocaleString(document.documentElement.lang), 16, 466)
  return new Promise(done =>
    canvas.toBlob(blob => done(new File([blob!], 'lamp.jpg', { type: 'image/jpeg' })), 'image/jpeg'),
  )
}

/** Add a picture and a text to the open form, where it has none yet. Return whether a form is open. */
export async function fillExample(text: string, isLit: boolean): Promise<boolean> {
  const inputs = document.querySelectorAll<HTMLInputElement>('main form input[type=file][accept^=image]')
  const camera = [...inputs].find(each => each.form?.offsetHeight)
  const form = camera?.form
  if (!camera || !form) return false
  const field = form.querySelector('textarea')
  if (field && !field.value) {
    field.value = text
    field.dispatchEvent(new Event('input', { bubbles: true }))
  }
  if (!form.querySelector('img')) {
    const transfer = new DataTransfer()
    transfer.items.add(await lampPicture(isLit))
    camera.files = transfer.files
    camera.dispatchEvent(new Event('change', { bubbles: true }))
  }
  form.scrollIntoView({ block: 'nearest' })
  return true
}

import { bilingual } from '../../words/words'

const zh = {
  title: '导入文件',
  start: '把一份表格中的居民或房屋一次登记。先检查，再决定是否导入。',
  kind: '文件内容',
  kinds: { persons: '居民', units: '房屋和产权人' } as Record<string, string>,
  file: '文件',
  fileHow: '表格（.xlsx、.xls、.et、.ods）或文本（.csv），最多5万行。标题、合计和多余的列可以保留。',
  sample: '下载空白表格',
  needed: {
    persons:
      '必须有姓名和住址（小区、楼、单元、门牌，分列或写在一格），每人还要有身份证号，或出生日期和电话。新的楼栋请写明社区和网格。',
    units: '必须有住址和建筑面积，每个产权人一行。',
  } as Record<string, string>,
  correct: '更正已登记的内容',
  correctHow: '与文件不同的，以文件为准。原来的内容留在记录中。',
  check: '检查文件',
  checkHow: '检查时不保存任何内容。',
  changedFile: '文件打不开，可能已被修改或移走，请重新选择。',

  // Under way
  states: { queued: '正在排队', checking: '正在检查', writing: '正在导入' } as Record<string, string>,
  sending: '正在上传',
  handled: (done: number, of: number): string => `共${of}行，已处理${done}行`,
  lost: '现在连不上，导入不受影响。',
  leave: '可以离开本页，回来后会继续显示。',

  // What has become of it
  checked: (faulty: number): string => (faulty ? `已检查，${faulty}行有错误` : '已检查，没有错误'),
  imported: (faulty: number): string => (faulty ? `已导入，${faulty}行除外` : '已导入'),
  refused: (faulty: number): string => `${faulty}行有错误，没有导入`,
  failed: '没有导入完成，登记内容没有改变',
  failedHow: '请重新导入。如果仍不行，请联系管理员。',
  nothingSaved: '还没有导入。',
  nothingNew: '没有要导入的内容。',
  chooseAgain: '要导入，请再选择一次文件。',
  stay: '请不要刷新或关闭本页。',
  unanswered: '已提交导入，但没有收到结果',
  unansweredHow:
    '文件可能已经导入，下面是导入前检查的结果。请重新选择同一份文件检查：已导入的行会算作“原已登记”，不会重复登记。',
  missing: {
    birthday:
      '文件缺少“身份证号”或“出生日期”列，请补上其中一列。选举和表决的名册只列年满18周岁的居民，所以需要每个人的出生日期。',
    phone: '文件缺少“身份证号”或“电话”列，请补上其中一列，用来确认居民的身份。',
  },
  counts: { rows: '文件行数', new: '新登记', corrected: '更正', known: '原已登记', faulty: '有错误' },
  take: '导入',
  takeRight: (n: number): string => `只导入正确的${n}行`,
  another: '选择另一份文件',
  download: '下载有错误的行',
  downloadHow: '表格中写明了每行的原因。改好后可以直接导入。一天后删除。',

  newPlaces: (isSaved: boolean, buildings: number, homes: number): string =>
    `${isSaved ? '已' : '将'}新建${buildings ? `${buildings}栋楼、` : ''}${homes}套住房`,
  newPlacesHow: '请核对名称：同一个小区写法不同，会被当作两个小区。',
  newHomes: '新建住房',
  knownBuilding: '（原有楼栋）',
  resembles: (estate: string): string => `与“${estate}”相似。如是同一个小区，请在文件中改成相同的写法。`,
  allBuildings: (count: number): string => `显示${count}栋楼`,
  unlisted: (homes: number): string => `另有${homes}套住房在其他楼栋。`,

  faults: '有错误的行',
  row: '行号',
  wrong: '原因',
  more: '这里只列出一部分，其余在下载的表格中。',
  columns: '每一列读作',
  ignored: '未使用',
  otherPhones: (count: number, rows: string): string =>
    `有${count}人的电话与登记的不同，没有改动，请核对这些行：${rows}。要以文件为准，请由社区勾选“更正已登记的内容”后重新导入。`,
  passedOver: (rows: string): string => `没有当作居民或房屋的行（如合计、备注、空户）：${rows}`,
  fields: {
    address: '户籍地址',
    area_m2: '建筑面积',
    birthday: '出生日期',
    building: '楼',
    code: '房屋编码',
    community: '社区',
    died_on: '死亡日期',
    doorway: '单元',
    estate: '小区',
    flat: '门牌',
    floor: '楼层',
    grid: '网格',
    home: '住址',
    household: '户编码',
    id_kind: '证件类型',
    owner_id_kind: '产权人证件类型',
    id_number: '身份证号',
    name: '姓名',
    owner_id_number: '产权人身份证号',
    owner_name: '产权人',
    owner_organisation: '产权单位',
    phone: '电话',
    place: '位置编码',
    relation: '与户主关系',
    since: '开始日期',
    use: '用途',
  } as Record<string, string>,
}

const en: typeof zh = {
  title: 'Import a file',
  start: 'Register the people or flats of a whole table. Check it first, then decide whether to import it.',
  kind: 'The file contains',
  kinds: { persons: 'Residents', units: 'Flats and owners' },
  file: 'File',
  fileHow:
    'A workbook (.xlsx, .xls, .et, .ods) or text (.csv) with up to 50,000 rows. Titles, totals and further columns may stay.',
  sample: 'Download an empty table',
  needed: {
    persons:
      'It needs names and addresses (estate, building, doorway and flat, in columns or in one cell), and for each person an identity number, or a date of birth and a phone. A new building needs its community and grid.',
    units: 'It needs the address of each unit and its area, with one row for each owner.',
  },
  correct: 'Correct what is on record',
  correctHow: 'Where the file differs, the file counts. The earlier values stay on record.',
  check: 'Check the file',
  checkHow: 'Checking saves nothing.',
  changedFile: 'The file cannot be opened. It may have been changed or moved: choose it again.',

  states: { queued: 'Waiting for its turn', checking: 'Checking', writing: 'Importing' },
  sending: 'Uploading',
  handled: (done, of) => `${done} of ${of} rows`,
  lost: 'No connection now. The import goes on all the same.',
  leave: 'You can leave this page. It shows the import again when you come back.',

  checked: faulty =>
    faulty ? `Checked: ${faulty} ${faulty === 1 ? 'row has' : 'rows have'} errors` : 'Checked: no errors',
  imported: faulty => (faulty ? `Imported, except for ${faulty} ${faulty === 1 ? 'row' : 'rows'}` : 'Imported'),
  refused: faulty => `Not imported: ${faulty} ${faulty === 1 ? 'row has' : 'rows have'} errors`,
  failed: 'The import was not completed, and nothing has changed',
  failedHow: 'Import the file again. If that does not help, ask an administrator.',
  nothingSaved: 'Nothing has been imported yet.',
  nothingNew: 'There is nothing to import.',
  chooseAgain: 'To import it, choose the file again.',
  stay: 'Do not reload or close this page.',
  unanswered: 'Sent for import, but no answer has arrived',
  unansweredHow:
    'The file may have been imported; below is the check from before. Choose the same file and check it again: imported rows count as “On record before”, and nobody is registered twice.',
  missing: {
    birthday:
      'The file has no column for the identity number or the date of birth: add one of them. The rolls for elections and votes list only adults, so everybody needs a date of birth.',
    phone:
      'The file has no column for the identity number or the phone: add one of them, so that residents can be identified.',
  },
  counts: { rows: 'Rows', new: 'New', corrected: 'Corrected', known: 'On record before', faulty: 'With errors' },
  take: 'Import',
  takeRight: n => (n === 1 ? 'Import only the right row' : `Import only the ${n} right rows`),
  another: 'Choose another file',
  download: 'Download the rows with errors',
  downloadHow:
    'The table says what is wrong with each. Once they are right, import it as it is. It is deleted after a day.',

  newPlaces: (isSaved, buildings, homes) =>
    `${isSaved ? 'Added' : 'To be added'}: ${buildings ? `${buildings} ${buildings === 1 ? 'building' : 'buildings'} and ` : ''}${homes} ${homes === 1 ? 'home' : 'homes'}`,
  newPlacesHow: 'Check the names: an estate that is spelt in two ways becomes two estates.',
  newHomes: 'New homes',
  knownBuilding: '(on record)',
  resembles: estate => `Similar to “${estate}”. If it is the same estate, spell it the same way in the file.`,
  allBuildings: count => `Show ${count} buildings`,
  unlisted: homes => `New homes in other buildings: ${homes}.`,

  faults: 'Rows with errors',
  row: 'Row',
  wrong: 'What is wrong',
  more: 'These are only some. The others are in the table that you can download.',
  columns: 'How each column was read',
  ignored: 'not used',
  otherPhones: (count, rows) =>
    `Phones that differ from the record and were not changed: ${count}. See rows ${rows}. To take them, the community imports the file again with corrections.`,
  passedOver: rows => `Rows that are no person or flat, such as totals, notes and vacant homes: ${rows}`,
  fields: {
    address: 'registered address',
    area_m2: 'area',
    birthday: 'date of birth',
    building: 'building',
    code: 'code of the unit',
    community: 'community',
    died_on: 'date of death',
    doorway: 'doorway',
    estate: 'estate',
    flat: 'flat',
    floor: 'floor',
    grid: 'grid',
    home: 'address',
    household: 'household code',
    id_kind: 'kind of document',
    owner_id_kind: "kind of the owner's document",
    id_number: 'identity number',
    name: 'name',
    owner_id_number: "owner's identity number",
    owner_name: 'owner',
    owner_organisation: 'owning organisation',
    phone: 'phone',
    place: 'code of the place',
    relation: 'relation to the head',
    since: 'date it begins',
    use: 'use',
  },
}

/** The texts of the page that imports files. */
export const t = bilingual(zh, en)

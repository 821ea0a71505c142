import { bilingual } from '../../words/words'

const zh = {
  confidential: '保密件',
  readers: '原文只有上报人、调度员和督查员能看到。',
  complaint: '对工作人员的投诉',
  complaintReaders: '社区、网格员和被投诉的岗位、部门都看不到这件投诉。',
  complaintRedaction: '承办单位看到的转办稿',
  exclude: '设定回避',
  staysComplaint: (category: string): string =>
    `确属投诉的，请归入${category ? `“${category}”` : '投诉工作人员的类别'}，分类后社区仍然看不到；主办单位可以另选。`,
  withheld: '您看不到原文，只能看区指导中心写的转办稿。',
  redaction: '部门、社区和网格员看到的转办稿',
  noRedaction: '还没有转办稿。区指导中心写好以前，部门看不到内容。',
  passedOn: (place: boolean, files: number): string =>
    [place ? '附具体位置' : '不附具体位置（紧急件除外）', files ? `附${files}个文件` : '不附照片和文件'].join('，'),
  write: '写转办稿',
  dialogTitle: '给部门看的内容',
  save: '保存转办稿',
  correct: '修改转办稿',
  mark: '设为保密',
  keptFor: {
    reading: '区指导中心分类以前，社区和网格员看不到原文、照片和地址。',
    later_words: '上报人后来补充的内容先由区指导中心查看。',
    person_in_danger: '此事涉及个人安危，原文只给救援单位和区指导中心。',
    category: '这类事项涉及个人情况，网格员看不到内容。',
    source: '本件来自一件不公开的案件，所以同样不公开。',
  },
  releaseWords: '没有涉及工作人员的问题，请点“交经办人查看”；否则请“设为保密”。',
  releaseCase: '如果只是一般事项，可以点“交经办人查看”。',
}

const en: typeof zh = {
  confidential: 'Confidential',
  readers: 'Only the reporter, dispatchers and inspectors read the report itself.',
  complaint: 'Complaint about staff',
  complaintReaders: 'Neither the community, the grid worker nor the accused role or department sees it.',
  complaintRedaction: 'What the investigating department reads',
  exclude: 'Exclude the accused',
  staysComplaint: category =>
    `If it is one, classify it as ${category ? `“${category}”` : 'a complaint about staff'}, so that it stays hidden from the community. You can choose the lead.`,
  withheld: 'You cannot read the report itself, only the version that the guidance centre writes.',
  redaction: 'What departments, the community and the grid worker read',
  noRedaction: 'Until the guidance centre has written its version, the department cannot read what this is about.',
  passedOn: (place, files) =>
    [
      place ? 'With the exact place' : 'Without the exact place, unless urgent',
      files ? `with ${files} of the files` : 'without photos and files',
    ].join('; '),
  write: 'Write the department’s version',
  dialogTitle: 'What the department reads',
  save: 'Save the version',
  correct: 'Correct the version',
  mark: 'Mark as confidential',
  keptFor: {
    reading:
      'Until the guidance centre has classified this report, local staff get neither its words, photos nor address.',
    later_words: 'What the reporter added later goes to the guidance centre first.',
    person_in_danger: 'A person may be in danger, so only the rescuer and the guidance centre read the report.',
    category: 'Matters of this category are personal, so grid workers do not read them.',
    source: 'This case was made from a private one, and is as private.',
  },
  releaseWords: 'If it accuses nobody, choose “Release to its handlers”; otherwise mark the case as confidential.',
  releaseCase: 'If it is an ordinary matter, you can choose “Release to its handlers”.',
}

/** The texts about confidential reports. */
export const t = bilingual(zh, en)

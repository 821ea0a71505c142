import { bilingual } from '../../words/words'

const zh = {
  premisesUses: {
    shop: '商店',
    restaurant: '餐饮',
    lodging: '住宿',
    office: '办公',
    workshop: '作坊或仓库',
    school: '教育或托管',
    clinic: '医疗或养老',
    other: '其他',
  },
  fields: {
    sex: '性别',
    hukou: '户籍类型',
    tenure: '居住类型',
    emergency_name: '紧急联系人',
    emergency_phone: '紧急联系电话',
  },
  needs: {
    lives_alone: '独居',
    has_disability: '残疾',
    limited_mobility: '行动不便',
    needs_power: '依赖用电医疗设备',
    on_allowance: '低保或特困',
    child_without_carer: '无人照护儿童',
  },
  options: {
    sex: { male: '男', female: '女' },
    hukou: { local: '本地户籍', elsewhere: '外地户籍' },
    tenure: { owner: '自住', tenant: '租住' },
  },
  careNeeds: '关怀需求',
  leftAlone: '同住的人都已去世或迁出的，自动算作独居。实际有人同住的，请取消勾选。',
  separator: '、',
}

const en: typeof zh = {
  premisesUses: {
    shop: 'Shop',
    restaurant: 'Restaurant',
    lodging: 'Lodging',
    office: 'Office',
    workshop: 'Workshop or warehouse',
    school: 'School or childcare',
    clinic: 'Clinic or care home',
    other: 'Other',
  },
  fields: {
    sex: 'Sex',
    hukou: 'Household registration',
    tenure: 'Owner or tenant',
    emergency_name: 'Emergency contact',
    emergency_phone: 'Emergency number',
  },
  needs: {
    lives_alone: 'Lives alone',
    has_disability: 'Has a disability',
    limited_mobility: 'Limited mobility',
    needs_power: 'Depends on powered medical equipment',
    on_allowance: 'Receives a subsistence allowance',
    child_without_carer: 'Child without a carer',
  },
  options: {
    sex: { male: 'Male', female: 'Female' },
    hukou: { local: 'Local', elsewhere: 'Elsewhere' },
    tenure: { owner: 'Owner', tenant: 'Tenant' },
  },
  careNeeds: 'Care needs',
  leftAlone: 'Whoever is left as the only occupant counts as living alone. Untick it if somebody does live with them.',
  separator: ', ',
}

export const t = bilingual(zh, en)

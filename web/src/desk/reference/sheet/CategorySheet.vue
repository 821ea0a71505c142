<script setup lang="ts">
import { computed, ref } from 'vue'
import type { CategoryPreview, ListedCategory, NamedCategory } from '../../../api/types'
import CheckboxField from '../../../forms/CheckboxField.vue'
import SelectField from '../../../forms/SelectField.vue'
import TextField from '../../../forms/TextField.vue'
import { nameOf } from '../../../words/words'
import { t as ofTraits } from '../categories/words'
import CategoryBranch from './CategoryBranch.vue'
import { leadName, listLeads, withChoice, type Choice, type Choices } from './choices'
import { t } from './words'

/** Shows how a district's sheet of categories was understood, and takes corrections of what is proposed. */
const props = defineProps<{ preview: CategoryPreview; choices: Choices; busy: boolean }>()
const emit = defineEmits<{ choose: [choices: Choices] }>()

const MAX_JOINED_NOTES = 20

const leaves = computed(() => props.preview.items.filter(each => each.traits))
const byCode = computed(() => new Map(props.preview.items.map(each => [each.code, each])))
const severalNames = computed(() => props.preview.items.filter(each => each.names?.length))
const redefined = computed(() =>
  props.preview.items.flatMap(each => (each.replaces ? t.redefined(each.code, each.replaces, each.name_zh) : [])),
)
const moved = computed(() =>
  props.preview.kept.flatMap(each => (each.moved_from ? t.moved(nameOf(each), each.moved_from, each.code) : [])),
)
const notes = computed(() => {
  const joined = props.preview.items.filter(each => each.number && each.number !== each.code && each.state === 'new')
  return joined.length > MAX_JOINED_NOTES
    ? [t.allJoined(joined.length, joined[0]!.code)]
    : joined.map(each => t.joined(each.name_zh, each.number!, each.code))
})

/** These lists are long, so they are drawn only when they are unfolded. */
const asksApplications = ref(false)
const search = ref('')
const filter = ref('')
const treeTitle = ref<HTMLElement>()
function passes({ traits, unassigned }: ListedCategory, wanted: string): boolean {
  if (wanted === 'unassigned') return !!unassigned
  return !wanted || traits?.procedure === wanted || !!traits?.flags?.some(each => each === wanted)
}
const count = (wanted: string): number => leaves.value.filter(each => passes(each, wanted)).length
const unassignedCount = computed(() => count('unassigned'))
const filters = computed(() =>
  Object.entries({
    '': t.all,
    unassigned: t.leadFilter,
    ...ofTraits.procedures,
    personal: t.fields.personal,
    publishable: t.fields.publishable,
  }).map(([value, name]) => ({ value, label: t.counted(name, count(value)) })),
)
function showUnassigned() {
  search.value = ''
  filter.value = 'unassigned'
  treeTitle.value?.scrollIntoView()
}
const listPath = (item: ListedCategory | undefined): ListedCategory[] =>
  item ? [...listPath(byCode.value.get(item.parent ?? '')), item] : []
/** The codes of the categories that are looked for, with those of their groups. */
const found = computed(() => {
  const text = search.value.trim()
  if (!text && !filter.value) return undefined
  const paths = leaves.value.filter(each => passes(each, filter.value)).map(listPath)
  const matching = paths.filter(path => path.some(each => each.code === text || each.name_zh.includes(text)))
  return new Set(matching.flat().map(each => each.code))
})
const tops = computed(() => props.preview.items.filter(each => !each.parent && (found.value?.has(each.code) ?? true)))

const candidates = computed(() =>
  leaves.value.map(each => ({ value: each.code, label: `${each.name_zh} ${each.code}` })),
)
const listCandidates = (builtIn: NamedCategory | null | undefined) => [
  ...(builtIn ? [{ value: '', label: t.keep(nameOf(builtIn)) }] : []),
  ...candidates.value,
]
const findSuccessor = (standard: string): string =>
  leaves.value.find(({ traits }) => traits?.procedure === 'application' && traits.resembles === standard)?.code ?? ''

/**
 * Let the category `code` take the place of the built-in application `standard`, which its field `resembles` records.
 * The category chosen before loses that field. An empty `code` keeps the built-in application.
 */
function chooseSuccessor(standard: string, code: string) {
  const items = { ...props.choices.items }
  for (const [key, { resembles, ...rest }] of Object.entries(items)) if (resembles === standard) items[key] = rest
  if (code) items[code] = { ...items[code], resembles: standard }
  emit('choose', { ...props.choices, items })
}

const chooseItem = (code: string, choice: Choice) =>
  emit('choose', withChoice(props.choices, props.preview.items, code, choice))
const chooseIn = (part: 'purposes' | 'leads', key: string, value: string) =>
  emit('choose', { ...props.choices, [part]: { ...props.choices[part], [key]: value } })
</script>

<template>
  <fieldset class="stack" :disabled="busy">
    <legend>
      <h3>{{ t.read(preview.items.length - leaves.length, leaves.length) }}</h3>
    </legend>
    <p class="soft">{{ t.readHow }}</p>
    <p v-if="unassignedCount" class="wrap">
      <strong>{{ t.unassigned(unassignedCount) }}</strong>
      <button type="button" class="button plain" @click="showUnassigned">{{ t.showThem }}</button>
    </p>

    <template v-if="notes.length || severalNames.length || preview.unknown_leads.length">
      <h4>{{ t.check }}</h4>
      <SelectField
        v-for="name in preview.unknown_leads"
        :key="name"
        :model-value="choices.leads[name] ?? ''"
        :label="t.unknownLead(name)"
        :options="[{ value: '', label: t.asProposed }, ...listLeads()]"
        @update:model-value="chooseIn('leads', name, $event)"
      />
      <SelectField
        v-for="item in severalNames"
        :key="item.code"
        :model-value="item.name_zh"
        :label="t.severalNames(item.number ?? item.code)"
        :options="item.names?.map(name => ({ value: name, label: name }))"
        @update:model-value="emit('choose', withChoice(choices, [], item.code, { name_zh: $event }))"
      />
      <ul>
        <li v-for="note in notes" :key="note">{{ note }}</li>
      </ul>
    </template>
    <details v-if="redefined.length">
      <summary>{{ t.renumbered(redefined.length) }}</summary>
      <ul>
        <li v-for="note in [...redefined, ...moved]" :key="note">{{ note }}</li>
      </ul>
    </details>

    <h4>{{ t.purposesTitle }}</h4>
    <p class="soft">{{ t.purposesHow }}</p>
    <div class="columns">
      <SelectField
        v-for="holder in preview.purposes"
        :key="holder.purpose"
        :model-value="byCode.has(holder.code) ? holder.code : ''"
        :label="ofTraits.purposes[holder.purpose]"
        :hint="t.ledBy(leadName(holder.lead))"
        :options="listCandidates(holder.fallback)"
        @update:model-value="chooseIn('purposes', holder.purpose, $event)"
      />
    </div>

    <details v-if="preview.applications.length" @toggle="asksApplications = true">
      <summary>{{ t.applications(preview.applications.length) }}</summary>
      <div v-if="asksApplications" class="columns">
        <SelectField
          v-for="each in preview.applications"
          :key="each.code"
          :model-value="findSuccessor(each.code)"
          :label="nameOf(each)"
          :options="listCandidates(each)"
          @update:model-value="chooseSuccessor(each.code, $event)"
        />
      </div>
    </details>

    <CheckboxField
      :model-value="!!choices.close_rest"
      :label="t.closeRest"
      :hint="t.closeRestHow"
      @update:model-value="emit('choose', { ...choices, close_rest: $event })"
    />
    <template v-for="part in ['closed', 'kept'] as const" :key="part">
      <details v-if="preview[part].length">
        <summary>{{ t[part](preview[part].length) }}</summary>
        <p>{{ preview[part].map(each => nameOf(each)).join(t.comma) }}</p>
      </details>
    </template>

    <h4 ref="treeTitle">{{ t.tree }}</h4>
    <div class="columns">
      <SelectField v-model="filter" :label="t.show" :options="filters" />
      <TextField v-model="search" :label="t.find" type="search" @keydown.enter.prevent />
    </div>
    <ul>
      <CategoryBranch
        v-for="item in tops"
        :key="item.code"
        :item="item"
        :preview="preview"
        :found="found"
        @choose="chooseItem"
      />
    </ul>
    <p v-if="!tops.length">{{ t.none }}</p>
  </fieldset>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
h3,
h4 {
  margin: var(--gap-2) 0 0;
  font-size: var(--size-m);
}
.columns {
  display: grid;
  align-items: start;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fill, minmax(13rem, 1fr));
}
summary {
  padding: var(--gap-1) 0;
  cursor: pointer;
}
</style>

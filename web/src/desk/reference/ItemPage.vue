<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'
import Changes from './Changes.vue'
import { changes, today, type Item, type Kind } from './data'
import { differences, fieldsOf, send } from './form'
import ItemFields from './ItemFields.vue'
import Removal from './Removal.vue'
import Touched from './Touched.vue'
import { t } from './words'

/** A category, a department or a place: how it is, what a change touches, and what was changed. */
const props = defineProps<{ kind: Kind; item: Item | undefined }>()
const emit = defineEmits<{ saved: [code: string]; removed: [] }>()

const fields = ref(fieldsOf(props.item))
const on = ref(today())
const sending = useAction()
const done = ref('')
const own = computed(() =>
  changes.value.filter(each => each.kind === props.kind && each.code === props.item?.value.code),
)

async function save() {
  sending.error = done.value = ''
  const changed = differences(props.kind, props.item, fields.value)
  if (!Object.keys(changed).length) return void (done.value = t.unchanged)
  await sending.run(async () => {
    const { code } = await send(props.kind, props.item?.value.code, on.value, changed)
    done.value = t.saved(formatFullDate(on.value))
    emit('saved', code)
  })
}
</script>

<template>
  <article class="page">
    <header>
      <h2>{{ item ? nameOf(item.value) : t.add }}</h2>
      <p class="soft">{{ t.kinds[kind] }}<template v-if="item && kind !== 'place'"> · {{ item.value.code }}</template><template v-if="item?.isClosed"> · {{ t.closed }}</template></p>
    </header>
    <Touched v-if="item" :kind="kind" :code="item.value.code" />
    <form @submit.prevent="save">
      <ItemFields v-model="fields" :kind="kind" :code="item?.value.code" />
      <div class="field">
        <label for="on">{{ t.from }}</label>
        <input id="on" v-model="on" class="input" type="date" :min="today()" required aria-describedby="on-how">
        <p id="on-how" class="soft">{{ t.fromHow }}</p>
      </div>
      <ErrorMessage :error="sending.error" />
      <p v-if="done" role="status">{{ done }}</p>
      <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
    </form>
    <Removal v-if="item && kind === 'place' && !item.isClosed" :code="item.value.code" @removed="emit('removed')" />
    <section v-if="own.length" class="history">
      <h3>{{ t.history }}</h3>
      <Changes :changes="own" />
    </section>
  </article>
</template>
